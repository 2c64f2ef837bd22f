# Runs the worker. Kubernetes restarts every container that exits, so this one exits only on SIGTERM or a failure.
rm -f "${TMPDIR:-/tmp}/done"
trap 'kill $!; wait $!; exit' TERM
"$@" &
wait $!
code=$?
case $code in
    0) touch "${TMPDIR:-/tmp}/done" ;; # the run is finished, or the site has left
    3) ;;                              # a newer worker has taken over
    *) exit $code ;;
esac
sleep 2147483647 &
echo "The worker stopped with exit code $code. Upgrade the release or delete the pod to start it again."
wait $!
