# For GitHub (.github/workflows/) and Forgejo (.forgejo/workflows/): rebuilds what changed, under other
# conditions, and signs as a machine. docs/guides/ci.md explains the settings, ci/job does the work.
# cairn and the scripts come from a release with a known hash, never from the commit that is being checked.
name: reproduce
on:
  push:
    branches: [main]
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: write

concurrency:
  group: reproduce
  cancel-in-progress: false

env:
  CAIRN_HOME: ${{ vars.CAIRN_HOME || '/var/lib/cairn' }}
  CAIRN_RELEASE: ${{ vars.CAIRN_RELEASE }}
  CAIRN_RELEASE_SHA256: ${{ vars.CAIRN_RELEASE_SHA256 }}
  CAIRN_ROOT: ${{ vars.CAIRN_ROOT }}
  DEBIAN_MIRROR: ${{ vars.DEBIAN_MIRROR }}

jobs:
  reproduce:
    # A runner of your own keeps its store; one of the host's begins with what the last job saved.
    runs-on: ${{ vars.CAIRN_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 355
    steps:
      - name: Get the tree
        env:
          TOKEN: ${{ github.token }}
        run: |
          git init --quiet --initial-branch=main .
          git config http.extraHeader "Authorization: Basic $(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)"
          git fetch --quiet "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$GITHUB_SHA"
          git checkout --quiet FETCH_HEAD
      - name: Install cairn
        run: |
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output cairn.tar.gz "${CAIRN_RELEASE:?see docs/guides/ci.md}"
          echo "$CAIRN_RELEASE_SHA256  cairn.tar.gz" | sha256sum --check --strict
          tar -xzf cairn.tar.gz
          ./share/cairn/ci/tools
      - name: Get what the last job finished
        if: vars.CAIRN_RUNNER == ''
        uses: actions/cache/restore@v4
        with:
          path: ${{ env.CAIRN_HOME }}
          key: cairn-${{ github.run_id }}
          restore-keys: cairn-
      - name: Build, reproduce and sign
        env:
          CAIRN_PERSON: ${{ vars.CAIRN_PERSON }}
          CAIRN_SSH_KEY: ${{ secrets.CAIRN_SSH_KEY }}
          CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
        run: $RUNNER_TEMP/share/cairn/ci/job
      - name: Drop what no package needs
        if: vars.CAIRN_RUNNER == '' && !cancelled()
        run: $RUNNER_TEMP/bin/cairn gc
      - name: Keep what is finished
        if: vars.CAIRN_RUNNER == '' && !cancelled()
        uses: actions/cache/save@v4
        with:
          path: ${{ env.CAIRN_HOME }}
          key: cairn-${{ github.run_id }}

  update:
    if: github.event_name != 'push'
    runs-on: ${{ vars.CAIRN_RUNNER || 'ubuntu-latest' }}
    timeout-minutes: 355
    # Debian's indexes come through Debian's apt. Builds need namespaces, and a store outside the container's disk.
    container:
      image: ${{ !vars.CAIRN_RUNNER && 'debian:trixie' || '' }}
      options: --privileged --volume /var/lib/cairn
    steps:
      - name: Get the tree
        env:
          TOKEN: ${{ github.token }}
        run: |
          command -v git >/dev/null || { apt-get update && apt-get install -y ca-certificates curl git; }
          git config --global --add safe.directory "$PWD"
          git init --quiet --initial-branch=main .
          git config http.extraHeader "Authorization: Basic $(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)"
          git fetch --quiet "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$GITHUB_SHA"
          git checkout --quiet FETCH_HEAD
      - name: Install cairn
        run: |
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output cairn.tar.gz "${CAIRN_RELEASE:?see docs/guides/ci.md}"
          echo "$CAIRN_RELEASE_SHA256  cairn.tar.gz" | sha256sum --check --strict
          tar -xzf cairn.tar.gz
          ./share/cairn/ci/tools
      - name: Get what the last job finished
        if: vars.CAIRN_RUNNER == ''
        uses: actions/cache/restore@v4
        with:
          path: ${{ env.CAIRN_HOME }}
          key: update-${{ github.run_id }}
          restore-keys: update-
      - name: Build, test and commit published fixes
        env:
          CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
        run: $RUNNER_TEMP/share/cairn/ci/job update
      - name: Drop what no package or unfinished update needs
        if: vars.CAIRN_RUNNER == '' && !cancelled()
        run: $RUNNER_TEMP/bin/cairn gc --keep-days 2
      - name: Keep what is finished
        if: vars.CAIRN_RUNNER == '' && !cancelled()
        uses: actions/cache/save@v4
        with:
          path: ${{ env.CAIRN_HOME }}
          key: update-${{ github.run_id }}
