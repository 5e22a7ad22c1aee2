# For GitLab (.gitlab-ci.yml): rebuilds what changed, under other conditions, and signs as a machine.
# docs/ci.md explains the settings, docs/ci/job does the work. The runner needs `privileged = true`, and
# `volumes = ["/var/lib/cairn"]` with a folder of the host, which keeps the store between jobs.
default:
  image: debian:trixie
  tags: [cairn]
  before_script:
    - apt-get update && apt-get install -y ca-certificates git
    - docs/ci/tools

variables:
  CAIRN_HOME: /var/lib/cairn
  GIT_DEPTH: 0 # user/cairn is built from an earlier commit

reproduce:
  timeout: 6h
  resource_group: reproduce
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    # CAIRN_PUSH_TOKEN: a project access token that may write to the repository.
    - export CAIRN_REMOTE="https://cairn:$CAIRN_PUSH_TOKEN@$CI_SERVER_HOST/$CI_PROJECT_PATH.git"
    - docs/ci/job

fixes:
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - docs/ci/job fixes
