# Runs checks with titles; sourced after common.bash. The directory $work and the running command are removed when the
# script ends.
work=$(mktemp -d)
child=
passed=0 failed=0
shown_lines=30 # of the output of a check that has failed
trap '[ -z "$child" ] || kill -- "-$child" 2>/dev/null; wait; rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

check() { # TITLE COMMAND...
    local title=$1 start=$SECONDS
    shift
    set -m
    "$@" >"$work/log" 2>&1 </dev/null &
    child=$!
    set +m
    local failed_now=0
    wait $child || failed_now=1
    if [ $failed_now = 0 ]; then
        passed=$((passed + 1))
        printf 'ok      %s (%s s)\n' "$title" $((SECONDS - start))
    else
        failed=$((failed + 1))
        printf 'FAIL    %s\n' "$title"
        tail -n $shown_lines "$work/log" | sed 's/^/        /'
    fi
    child=
    return $failed_now
}

end_checks() {
    echo "$passed passed, $failed failed, 0 skipped"
    [ $failed = 0 ]
}
