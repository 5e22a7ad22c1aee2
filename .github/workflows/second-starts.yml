# Builds one compiler from Debian's instead of ours, and compares the digests (SECURITY.md). Started by hand.
name: second-starts
on:
  workflow_dispatch:
    inputs:
      comparison:
        description: The comparison
        type: choice
        options: [tcc, gcc, clang, java, gnat, rust]

permissions:
  contents: read

jobs:
  compare:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Install the other compilers
        run: |
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          sudo apt-get update
          sudo apt-get install --yes clang debian-archive-keyring debootstrap gcc-multilib openjdk-17-jdk-headless tcc
      - run: make tool
      - name: Compare
        env:
          COMPARISON: ${{ inputs.comparison }}
        run: sudo --preserve-env=PATH tools/bootstrap/second-starts "$COMPARISON"
      - name: Show the record to commit
        run: git diff reproduced.tsv SECURITY.md
