# For GitLab (.gitlab-ci.yml): rebuilds what changed, signs as a machine, and proposes fixes.
# docs/guides/ci.md explains the settings, ci/job does the work. It needs a runner of your own, with `privileged = true`
# and a volume at /var/lib/cairn.
default:
  image: debian:trixie
  before_script:
    - apt-get update && apt-get install -y ca-certificates curl git
    # cairn and the scripts come from a release with a known hash, never from the commit that is being checked.
    - rm -rf release tree && mkdir release && cd release
    - curl --fail --silent --show-error --location --output cairn.tar.gz "${CAIRN_RELEASE:?see docs/guides/ci.md}"
    - echo "$CAIRN_RELEASE_SHA256  cairn.tar.gz" | sha256sum --check --strict
    - tar -xzf cairn.tar.gz
    - ./share/cairn/ci/tools
    - git clone --quiet "$CI_REPOSITORY_URL" ../tree
    - cd ../tree
    - git checkout --quiet "$CI_COMMIT_SHA"
    # CAIRN_PUSH_TOKEN: a project access token that may write to the repository.
    - export CAIRN_REMOTE="https://cairn:$CAIRN_PUSH_TOKEN@$CI_SERVER_HOST/$CI_PROJECT_PATH.git"

variables:
  CAIRN_HOME: /var/lib/cairn
  GIT_STRATEGY: none # the tree is cloned beside the release, so that a commit cannot put files into it

reproduce:
  timeout: 6h
  resource_group: reproduce
  rules:
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  script:
    - $CI_PROJECT_DIR/release/share/cairn/ci/job
  after_script:
    - release/bin/cairn --tree tree gc

update:
  timeout: 6h
  resource_group: update
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - $CI_PROJECT_DIR/release/share/cairn/ci/job update
  after_script:
    - release/bin/cairn --tree tree gc --keep-days 2
