# Withdrawals, disputes and renewals reach users in minutes: this workflow waits for no build of images.yml.
name: news
on:
  push:
    branches: [main, master]
    paths: ["signatures/**", "snapshots/**", "trust/**"]
  schedule:
    - cron: "7 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: news
  cancel-in-progress: false

jobs:
  news:
    permissions:
      contents: read
      packages: write
    uses: ./.github/workflows/job.yml
    with:
      task: news

  remind:
    if: github.event_name != 'push' && !github.event.repository.fork
    permissions:
      contents: read
      issues: write
    uses: ./.github/workflows/job.yml
    with:
      task: remind
