# Shared by check, cluster and test, which exit with status 69 if a prerequisite is missing.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=${here%/infra/kubernetes}
chart=$root/infra/helm/asyndgan
tools=$here/target/tools

skip() {
    echo "SKIPPED: infra/kubernetes/${0##*/}, because $*." >&2
    exit 69
}

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

# Retries a command until it succeeds. The timeout only guards against hangs.
await() {
    local end=$((SECONDS + ${patience:-600}))
    until "$@" >"$work/awaited" 2>&1; do
        ((SECONDS < end)) || { echo "Timed out waiting for $*: $(tail -n 3 "$work/awaited")" >&2 && return 1; }
        sleep 1
    done
}

# Kubelets after 1.34 refuse cgroup v1.
install_tools() {
    if [[ ! -e "$tools/complete" ]]; then
        command -v micromamba >/dev/null || skip 'micromamba, which installs Kubernetes and Helm, is missing'
        rm -rf "$tools"
        micromamba create -q -y -p "$tools" --override-channels -c conda-forge kubernetes-{server,node,client}=1.34 \
            kubernetes-helm=4.2 etcd=3.4 >/dev/null || skip 'Kubernetes and Helm could not be installed from conda-forge'
        touch "$tools/complete"
    fi
    PATH=$tools/bin:$PATH
}

start() { "$@" >"$work/$1.log" 2>&1 & }

# Starts etcd and the API server in the folder $work, and points kubectl and helm at them.
start_api() {
    local port=16443 token
    while (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do ((++port)); done
    cd "$work"
    export KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache no_proxy='*' NO_PROXY='*'
    openssl genrsa -out accounts.key 2048 2>/dev/null || skip 'openssl is missing'
    token=$(openssl rand -hex 16)
    echo "$token,admin,1,system:masters" >tokens
    cat >"$KUBECONFIG" <<END
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: admin}}]
users: [{name: admin, user: {token: "$token"}}]
clusters: [{name: test, cluster: {server: "https://127.0.0.1:$port", certificate-authority: pki/apiserver.crt}}]
END
    start etcd --unsafe-no-fsync --listen-client-urls unix://etcd:1 --advertise-client-urls unix://etcd:1 --listen-peer-urls unix://etcd:2
    start kube-apiserver --etcd-servers unix://etcd:1 --bind-address 127.0.0.1 --advertise-address 10.88.0.1 --secure-port "$port" \
        --cert-dir pki --token-auth-file tokens --authorization-mode RBAC --endpoint-reconciler-type none \
        --service-cluster-ip-range 10.96.0.0/16 --kubelet-preferred-address-types InternalIP \
        --service-account-issuer test --service-account-key-file accounts.key --service-account-signing-key-file accounts.key
    patience=240 await kubectl get --raw /readyz || skip "the API server did not start: $(tail -n 1 kube-apiserver.log)"
    await kubectl label --overwrite namespace default pod-security.kubernetes.io/{enforce,warn}=restricted
}
