# One job of images.yml. Every variable and secret here is optional.
name: job
on:
  workflow_call:
    inputs:
      platform:
        type: string
        default: linux/amd64
      catalogue:
        description: Write the catalogue instead of building
        type: boolean
        default: false
    secrets:
      CAIRN_SSH_KEY:
        required: false
    outputs:
      more:
        description: Whether another job would get further
        value: ${{ jobs.job.outputs.more }}
      site:
        description: Whether a catalogue was uploaded
        value: ${{ jobs.job.outputs.site }}

env:
  REGISTRY_HOST: ghcr.io
  CAIRN_PLATFORM: ${{ inputs.platform }}
  CAIRN_PACKAGES: ${{ vars.CAIRN_PACKAGES }}
  CAIRN_HOURS: "5.3" # the rest is for setting up, for the last push and for signing
  CAIRN_REMOTE: ${{ github.server_url }}/${{ github.repository }}
  RELEASE: ${{ inputs.platform == 'linux/amd64' && vars.CAIRN_RELEASE || inputs.platform == 'linux/arm64' && vars.CAIRN_RELEASE_ARM64 || '' }}
  RELEASE_SHA256: ${{ inputs.platform == 'linux/amd64' && vars.CAIRN_RELEASE_SHA256 || vars.CAIRN_RELEASE_ARM64_SHA256 }}

jobs:
  job:
    runs-on: ${{ inputs.platform == 'linux/arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 358
    outputs:
      more: ${{ steps.build.outputs.more }}
      site: ${{ steps.catalogue.outputs.site }}
    steps:
      # GitHub promises 14 GB, and Rust needs more.
      - name: Delete preinstalled SDKs
        if: runner.environment == 'github-hosted'
        run: |
          sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/ghc /opt/hostedtoolcache
          df -h "$RUNNER_TEMP"

      # With its history, which holds the source of user/cairn.
      - name: Get the tree, and log in to the registry
        env:
          TOKEN: ${{ github.token }}
        run: |
          login=$(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)
          echo "::add-mask::$login"
          git init --quiet --initial-branch=main .
          git remote add origin "$CAIRN_REMOTE"
          git config http.extraHeader "Authorization: Basic $login"
          git fetch --quiet origin "$GITHUB_SHA"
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
          "$scripts/tools"
          mirror=${MIRROR:-$("$scripts/mirror")}
          echo "SCRIPTS=$scripts" >>"$GITHUB_ENV"
          echo "DEBIAN_MIRROR=$mirror" >>"$GITHUB_ENV"

      # Only a release with a known hash gets the key, never the code of the commit that is being checked.
      - name: Build and push what the registry lacks
        id: build
        if: ${{ !inputs.catalogue }}
        env:
          CAIRN_PERSON: ${{ env.RELEASE && vars.CAIRN_PERSON }}
          CAIRN_SSH_KEY: ${{ env.RELEASE && secrets.CAIRN_SSH_KEY }}
          CAIRN_ROOT: ${{ vars.CAIRN_ROOT }}
          WANTED_SIGNER: ${{ vars.CAIRN_PERSON }}
        run: |
          if [ "$WANTED_SIGNER" != "$CAIRN_PERSON" ]; then
            echo "::warning::This job signs nothing, because no release of cairn is set for $CAIRN_PLATFORM. See docs/guides/ci.md."
          fi
          "$SCRIPTS/job"

      - name: Write the catalogue
        id: catalogue
        if: inputs.catalogue
        run: |
          "$SCRIPTS/job" catalogue "$RUNNER_TEMP/site"
          if [ -d "$RUNNER_TEMP/site" ]; then
            tar --dereference --hard-dereference -C "$RUNNER_TEMP/site" -cf "$RUNNER_TEMP/artifact.tar" .
            echo site=true >>"$GITHUB_OUTPUT"
          fi
      - if: steps.catalogue.outputs.site == 'true'
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: github-pages
          path: ${{ runner.temp }}/artifact.tar
          retention-days: 7
