# Builds every package from the seed, and pushes the images to this repository's registry. docs/guides/ci.md explains it.
#
# A job may run for six hours, so the same job is repeated. Each begins with an empty store, and goes on from what the
# registry has. The rest are skipped once a job says that another would gain nothing.
name: images
on:
  push:
    branches: [main, master]
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: write # the branches with signatures and proposed digests
  packages: write

concurrency:
  group: images
  cancel-in-progress: false

jobs:
  amd64-1:
    # A private repository pays for its minutes, so there the workflow runs only by hand.
    if: ${{ !github.event.repository.private || github.event_name == 'workflow_dispatch' }}
    uses: ./.github/workflows/job.yml
    secrets: inherit
  amd64-2:
    needs: amd64-1
    if: ${{ !cancelled() && needs.amd64-1.result != 'skipped' && needs.amd64-1.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    secrets: inherit
  amd64-3:
    needs: amd64-2
    if: ${{ !cancelled() && needs.amd64-2.result != 'skipped' && needs.amd64-2.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    secrets: inherit
  amd64-4:
    needs: amd64-3
    if: ${{ !cancelled() && needs.amd64-3.result != 'skipped' && needs.amd64-3.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    secrets: inherit
  amd64-5:
    needs: amd64-4
    if: ${{ !cancelled() && needs.amd64-4.result != 'skipped' && needs.amd64-4.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    secrets: inherit

  # These come second, because stage 3 and Go for arm64 are cross-built on x86.
  arm64-1:
    needs: [amd64-1, amd64-5]
    if: ${{ !cancelled() && needs.amd64-1.result != 'skipped' }}
    uses: ./.github/workflows/job.yml
    with:
      platform: linux/arm64
    secrets: inherit
  arm64-2:
    needs: arm64-1
    if: ${{ !cancelled() && needs.arm64-1.result != 'skipped' && needs.arm64-1.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    with:
      platform: linux/arm64
    secrets: inherit
  arm64-3:
    needs: arm64-2
    if: ${{ !cancelled() && needs.arm64-2.result != 'skipped' && needs.arm64-2.outputs.more != 'false' }}
    uses: ./.github/workflows/job.yml
    with:
      platform: linux/arm64
    secrets: inherit

  catalogue:
    needs: [amd64-1, arm64-3]
    if: ${{ !cancelled() && needs.amd64-1.result != 'skipped' }}
    uses: ./.github/workflows/job.yml
    with:
      catalogue: true

  pages:
    needs: catalogue
    if: ${{ !cancelled() && needs.catalogue.outputs.site == 'true' }}
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment: github-pages
    steps:
      # A job's token cannot switch Pages on.
      - name: Ask whether Pages is on
        id: pages
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if [ "$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type)" = workflow ]; then
            echo on=true >>"$GITHUB_OUTPUT"
          else
            echo "::notice::To serve the catalogue, choose GitHub Actions as the source under Settings, Pages."
          fi
      - if: steps.pages.outputs.on == 'true'
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
