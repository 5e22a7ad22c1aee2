# For GitLab (.gitlab-ci.yml): rebuilds what changed under other conditions, signs as a machine, and proposes fixes.
# docs/ci.md explains the settings, ci/job does the work. A runner of your own needs `privileged = true`.
default:
  image: debian:trixie
  before_script:
    - apt-get update && apt-get install -y ca-certificates git
    - ci/tools
    # CAIRN_PUSH_TOKEN: a project access token that may write to the repository.
    - export CAIRN_REMOTE="https://cairn:$CAIRN_PUSH_TOKEN@$CI_SERVER_HOST/$CI_PROJECT_PATH.git"
  cache:
    key: cairn-$CI_JOB_NAME
    when: always
    paths: [out/store]

variables:
  CAIRN_HOME: $CI_PROJECT_DIR/out/store # GitLab caches only below the project
  CAIRN_HOURS: "2.5" # GitLab's runners stop a job after three
  GIT_DEPTH: 0 # user/cairn is built from an earlier commit

reproduce:
  timeout: 6h
  resource_group: reproduce
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - ci/job
  after_script:
    - target/release/cairn gc

update:
  timeout: 6h
  resource_group: update
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - ci/job update
  after_script:
    - target/release/cairn gc --keep-days 2
