# Builds every package from the seed, and pushes the images to this repository's registry. docs/guides/ci.md explains it.
#
# After the bootstrap, jobs build side by side, and hand images to each other through the registry. A job may run for
# six hours, so two more rounds take over what is left. They are skipped if nothing is.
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
  # A private repository pays for its minutes, so there the workflow runs only by hand.
  sources:
    if: ${{ !github.event.repository.private || github.event_name == 'workflow_dispatch' }}
    uses: ./.github/workflows/job.yml
    with:
      task: sources

  bootstrap:
    if: ${{ !github.event.repository.private || github.event_name == 'workflow_dispatch' }}
    uses: ./.github/workflows/job.yml
    with:
      task: bootstrap
    secrets: inherit
  build-1:
    name: round 1, ${{ matrix.name }}
    needs: bootstrap
    if: ${{ !cancelled() && needs.bootstrap.outputs.shares != '' && needs.bootstrap.outputs.shares != '[]' }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.bootstrap.outputs.shares) }}
    uses: ./.github/workflows/job.yml
    with:
      task: build
      platform: ${{ matrix.platform }}
      share: ${{ matrix.share }}
    secrets: inherit

  plan-2:
    needs: [bootstrap, build-1]
    if: ${{ !cancelled() && needs.bootstrap.result != 'skipped' && needs.bootstrap.outputs.shares != '[]' }}
    uses: ./.github/workflows/job.yml
    with:
      task: plan
  build-2:
    name: round 2, ${{ matrix.name }}
    needs: plan-2
    if: ${{ !cancelled() && needs.plan-2.outputs.shares != '' && needs.plan-2.outputs.shares != '[]' }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.plan-2.outputs.shares) }}
    uses: ./.github/workflows/job.yml
    with:
      task: build
      platform: ${{ matrix.platform }}
      share: ${{ matrix.share }}
    secrets: inherit

  plan-3:
    needs: [plan-2, build-2]
    if: ${{ !cancelled() && needs.plan-2.result != 'skipped' && needs.plan-2.outputs.shares != '[]' }}
    uses: ./.github/workflows/job.yml
    with:
      task: plan
  build-3:
    name: round 3, ${{ matrix.name }}
    needs: plan-3
    if: ${{ !cancelled() && needs.plan-3.outputs.shares != '' && needs.plan-3.outputs.shares != '[]' }}
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.plan-3.outputs.shares) }}
    uses: ./.github/workflows/job.yml
    with:
      task: build
      platform: ${{ matrix.platform }}
      share: ${{ matrix.share }}
    secrets: inherit

  catalogue:
    needs: [bootstrap, build-1, build-2, build-3]
    if: ${{ !cancelled() && needs.bootstrap.result != 'skipped' }}
    uses: ./.github/workflows/job.yml
    with:
      task: catalogue

  # This runs the checkout's code, so it gets no permission to write.
  manual:
    needs: catalogue
    if: ${{ !cancelled() && needs.catalogue.outputs.site == 'true' }}
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    outputs:
      rendered: ${{ steps.render.outputs.rendered }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Render the manual, if this tree has one
        id: render
        run: |
          [ -x tools/manual ] || exit 0
          cargo install --locked mdbook --version 0.5.2
          tools/manual "$RUNNER_TEMP/manual" --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA"
          echo rendered=true >>"$GITHUB_OUTPUT"
      - if: steps.render.outputs.rendered == 'true'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: manual
          path: ${{ runner.temp }}/manual
          retention-days: 7

  pages:
    needs: [catalogue, manual]
    if: ${{ !cancelled() && needs.catalogue.outputs.site == 'true' }}
    runs-on: ubuntu-24.04
    permissions:
      actions: read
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
      - name: Put the manual beside the catalogue
        if: needs.manual.outputs.rendered == 'true'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --name github-pages
          gh run download "$GITHUB_RUN_ID" --repo "$GITHUB_REPOSITORY" --name manual --dir manual
          tar --append --file artifact.tar ./manual
      - if: needs.manual.outputs.rendered == 'true'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: github-pages
          path: artifact.tar
          overwrite: true
          retention-days: 7
      - if: steps.pages.outputs.on == 'true'
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
