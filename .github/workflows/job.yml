# One job of images.yml, news.yml or check.yml. Every variable and secret here is optional.
name: job
on:
  workflow_call:
    inputs:
      task:
        description: build, or the first argument of ci/job
        type: string
        required: true
      platform:
        type: string
        default: linux/amd64
      share:
        description: What to build, from the task plan
        type: string
        default: ""
    secrets:
      CAIRN_SSH_KEY:
        required: false
    outputs:
      shares:
        description: The jobs that would build what is still missing
        value: ${{ jobs.job.outputs.shares }}
      site:
        description: Whether a catalogue was uploaded
        value: ${{ jobs.job.outputs.site }}

env:
  REGISTRY_HOST: ghcr.io
  CAIRN_PLATFORM: ${{ inputs.platform }}
  CAIRN_PACKAGES: ${{ vars.CAIRN_PACKAGES }}
  CAIRN_HOURS: "5.3" # the rest is for setting up, for the last push and for signing
  CAIRN_RUN: ${{ github.run_id }}-${{ github.run_attempt }}
  CAIRN_PRIVATE: ${{ github.event.repository.private }}
  CAIRN_SOURCES: ${{ vars.CAIRN_SOURCES }}
  CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
  RELEASE: ${{ inputs.platform == 'linux/amd64' && vars.CAIRN_RELEASE || inputs.platform == 'linux/arm64' && vars.CAIRN_RELEASE_ARM64 || '' }}
  RELEASE_SHA256: ${{ inputs.platform == 'linux/amd64' && vars.CAIRN_RELEASE_SHA256 || vars.CAIRN_RELEASE_ARM64_SHA256 }}

defaults:
  run:
    shell: bash

jobs:
  job:
    runs-on: ${{ inputs.platform == 'linux/arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    # Debian's indexes of fixes come through its own apt.
    container: ${{ inputs.task == 'remind' && 'buildpack-deps:trixie' || '' }}
    timeout-minutes: 358
    outputs:
      shares: ${{ steps.plan.outputs.shares }}
      site: ${{ steps.catalogue.outputs.site }}
    steps:
      # GitHub promises 14 GB, and Rust needs more.
      - name: Delete preinstalled SDKs
        if: runner.environment == 'github-hosted' && inputs.task != 'news' && inputs.task != 'plan' && inputs.task != 'remind'
        run: |
          sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/ghc /opt/hostedtoolcache
          df -h "$RUNNER_TEMP"

      # With its history, which holds the source of user/cairn. Always the newest commit, or running an old job again
      # would move tags back.
      - name: Get the tree, and log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          login=$(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)
          echo "::add-mask::$login"
          git config --global --add safe.directory "$PWD"
          git init --quiet --initial-branch=main .
          git remote add origin "$CAIRN_REMOTE"
          git config http.extraHeader "Authorization: Basic $login"
          for _ in {1..20}; do git fetch --quiet origin "$GITHUB_REF" && break; sleep 30; done
          git checkout --quiet FETCH_HEAD
          (umask 077 && printf '{"auths": {"%s": {"auth": "%s"}}}' "${REGISTRY_HOST#*://}" "$login" >"$RUNNER_TEMP/auth.json")
          {
            echo "REGISTRY_AUTH_FILE=$RUNNER_TEMP/auth.json"
            echo "CAIRN_REGISTRY=$REGISTRY_HOST/$GITHUB_REPOSITORY"
            echo "CAIRN_HOME=$RUNNER_TEMP/store"
          } >>"$GITHUB_ENV"

      - name: Install cairn
        env:
          MIRROR: ${{ vars.DEBIAN_MIRROR }}
        run: |
          scripts=$PWD/ci
          if [ -n "$RELEASE" ]; then
            cd "$RUNNER_TEMP"
            curl --fail --silent --show-error --location --output cairn.tar.gz "$RELEASE"
            echo "$RELEASE_SHA256  cairn.tar.gz" | sha256sum --check --strict
            tar -xzf cairn.tar.gz
            scripts=$PWD/share/cairn/ci
          fi
          "$scripts/tools" || { sleep 300 && "$scripts/tools"; }
          mirror=${MIRROR:-$("$scripts/mirror")}
          echo "SCRIPTS=$scripts" >>"$GITHUB_ENV"
          echo "DEBIAN_MIRROR=$mirror" >>"$GITHUB_ENV"

      - name: In a fork, look for sources in the original's registry
        if: github.event.repository.fork && inputs.task != 'remind'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if original=$(gh api "repos/$GITHUB_REPOSITORY" --jq .source.full_name); then
            echo "CAIRN_SOURCES=$CAIRN_SOURCES:registry+https://$REGISTRY_HOST/$original" >>"$GITHUB_ENV"
          fi

      # Only a release with a known hash gets the key, never the code of the commit that is being checked.
      - name: Build and push what the registry lacks
        if: inputs.task == 'build' || inputs.task == 'bootstrap'
        env:
          TASK: ${{ inputs.task }}
          CAIRN_SHARE: ${{ inputs.share }}
          CAIRN_PERSON: ${{ env.RELEASE && vars.CAIRN_PERSON }}
          CAIRN_SSH_KEY: ${{ env.RELEASE && secrets.CAIRN_SSH_KEY }}
          CAIRN_ROOT: ${{ vars.CAIRN_ROOT }}
          WANTED_SIGNER: ${{ vars.CAIRN_PERSON }}
        run: |
          if [ "$WANTED_SIGNER" != "$CAIRN_PERSON" ]; then
            echo "::warning::This job signs nothing, because no release of cairn is set for $CAIRN_PLATFORM. See docs/guides/ci.md."
          fi
          if [ "$TASK" = bootstrap ]; then "$SCRIPTS/job" bootstrap; else "$SCRIPTS/job"; fi

      - name: Divide what is missing among jobs
        id: plan
        if: ${{ !cancelled() && (inputs.task == 'plan' || inputs.task == 'bootstrap') }}
        run: |
          "$SCRIPTS/job" plan

      # The first parent of a pull request's merge commit is its base.
      - name: Build what has changed
        if: inputs.task == 'changes'
        run: |
          "$SCRIPTS/job" changes HEAD^

      - name: Push signatures or sources
        if: inputs.task == 'news' || inputs.task == 'sources'
        env:
          TASK: ${{ inputs.task }}
        run: |
          "$SCRIPTS/job" "$TASK"

      - name: Say in an issue what is due
        if: inputs.task == 'remind'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          "$SCRIPTS/job" remind

      - name: Release, check that users can pull, and write the catalogue
        id: catalogue
        if: inputs.task == 'catalogue'
        run: |
          # images.yml puts the manual into this directory, and the pages link to it if it exists.
          [ ! -x tools/manual ] || mkdir -p "$RUNNER_TEMP/site/manual"
          "$SCRIPTS/job" catalogue "$RUNNER_TEMP/site"
      - if: ${{ !cancelled() && steps.catalogue.outputs.site == 'true' }}
        run: tar --dereference --hard-dereference -C "$RUNNER_TEMP/site" -cf "$RUNNER_TEMP/artifact.tar" .
      - if: ${{ !cancelled() && steps.catalogue.outputs.site == 'true' }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: github-pages
          path: ${{ runner.temp }}/artifact.tar
          retention-days: 7
