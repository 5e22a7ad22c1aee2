# For a runner of your own, which keeps its store, on Forgejo (.forgejo/workflows/) or GitHub (.github/workflows/):
# rebuilds what changed, signs as a machine, and proposes fixes. docs/guides/ci.md explains the settings, ci/job does the work.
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
    runs-on: ${{ vars.CAIRN_RUNNER || 'self-hosted' }}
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
      - name: Build, reproduce and sign
        env:
          CAIRN_PERSON: ${{ vars.CAIRN_PERSON }}
          CAIRN_SSH_KEY: ${{ secrets.CAIRN_SSH_KEY }}
          CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
        run: |
          "$RUNNER_TEMP/share/cairn/ci/job"
      - name: Drop what no package needs
        if: ${{ !cancelled() }}
        run: |
          "$RUNNER_TEMP/bin/cairn" gc

  update:
    # Debian's indexes come through apt, so this needs a runner with Debian.
    if: github.event_name != 'push'
    runs-on: ${{ vars.CAIRN_RUNNER || 'self-hosted' }}
    timeout-minutes: 355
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
      - name: Build, test and commit published fixes
        env:
          CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
        run: |
          "$RUNNER_TEMP/share/cairn/ci/job" update
      - name: Drop what no package or unfinished update needs
        if: ${{ !cancelled() }}
        run: |
          "$RUNNER_TEMP/bin/cairn" gc --keep-days 2
