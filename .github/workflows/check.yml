# The linters and the tests of cairn itself (tests/README.md), and a build of the packages that a pull request changes.
name: check
on:
  push:
    branches: [main, master]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      CARGO_INCREMENTAL: "0"
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Install what the tests use
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          "$CONDA/bin/conda" create --yes --quiet --prefix "$RUNNER_TEMP/conda" --override-channels --channel conda-forge micromamba
          PATH=$PATH:$RUNNER_TEMP/conda/bin make test-deps SUITES='--lint --fast'
      - run: make --keep-going lint test

  packages:
    if: github.event_name == 'pull_request' && !github.event.repository.private
    permissions:
      contents: read
      packages: read
    uses: ./.github/workflows/job.yml
    with:
      task: changes
