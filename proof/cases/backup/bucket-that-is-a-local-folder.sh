#!/bin/bash
# Flags that plainly mean a bucket must not lead to a successful backup on the local disk: an endpoint without
# --storage-provider, and --store-folder s3://bucket/path. Nothing listens at the endpoint, so both must fail.
# shellcheck source=proof/cases/backup/.member
. "$(dirname "$0")/.member"
member; put a 1; mkdir "$d/home"; cd "$d/home" || exit 2; bad=""
export AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test AWS_REGION=us-east-1 AWS_ENDPOINT_URL=http://127.0.0.1:$((p+2))
unset AWS_APPLICATION_CREDENTIALS AWS_APPLICATION_CREDENTIALS_JSON
HOME=$d/home br snapshot --once $E --store-container backups --store-endpoint-override $AWS_ENDPOINT_URL &&
  bad="$bad an endpoint without a provider (written to \$HOME/$(ls -d backups));"
br snapshot --once $E --store-folder s3://backups/etcd && bad="$bad --store-folder s3://backups/etcd (written to ./$(ls -d s3:/*/*));"
[ -z "$bad" ] || wrong "exit code 0 for${bad%;}"
echo "right: neither is taken for a local folder"
