# Attaches static programs and their hashes to the draft of a tag's release. docs/guides/releasing.md explains it.
name: release
on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  # This runs the checkout's code, so it gets no permission to write.
  compile:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Compile, and try the archive outside the checkout
        run: |
          make dist
          version=${GITHUB_REF_NAME#v}
          [ -e "out/cairn-$version.tar.gz" ] || { echo "::error::Cargo.toml does not have the version $version." && exit 1; }
          mkdir "$RUNNER_TEMP/files" "$RUNNER_TEMP/installed"
          cp "out/cairn-$version.tar.gz" "$RUNNER_TEMP/files/cairn-$version-$(uname -m).tar.gz"
          cd "$RUNNER_TEMP/installed"
          tar -xzf ../files/*.tar.gz
          bin/cairn show bootstrap/stage0
          cp bin/cairn-verify "../files/cairn-verify-$version-$(uname -m)"
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.runner }}
          path: ${{ runner.temp }}/files
          retention-days: 7

  attach:
    needs: compile
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      actions: read
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - name: Attach the programs and their hashes
        run: |
          gh run download "$GITHUB_RUN_ID" --dir artifacts
          mkdir files && mv artifacts/*/* files && cd files
          sha256sum cairn-* >SHA256SUMS.workflow
          notes="The files in SHA256SUMS.workflow were compiled by this repository's workflow, not from the seed."
          gh release view "$GITHUB_REF_NAME" >/dev/null || gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "$notes"
          gh release upload "$GITHUB_REF_NAME" --clobber ./*
