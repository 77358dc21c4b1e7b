# The steps of a test run and their counts; sourced by scripts/test after common.bash. After begin_steps, the script
# always ends with "N passed, N failed, N skipped", and with exit code 1 if anything failed.

begin_steps() {
    passed=0 failed=0 skipped=0 notes=() times=() ended=no
    background=() # "PID NUMBER TITLE" of each running background step
    long=()       # the same for the steps that only wait_for_all waits for
    logs=$(mktemp -d)
    trap finish EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
}
end_steps() {
    wait_for_all
    ended=yes
}

finish() {
    local status=$? one
    for one in "${background[@]}" "${long[@]}"; do kill -- "-${one%% *}" 2>/dev/null; done
    if [ $ended = no ]; then
        failed=$((failed + 1))
        notes+=("FAIL    ended before all steps were done (exit $status)")
    fi
    wait
    rm -rf "$logs"
    printf '\n'
    if [ ${#times[@]} -gt 0 ]; then printf '%s\n' "${times[@]}" ''; fi
    if [ ${#notes[@]} -gt 0 ]; then printf '%s\n' "${notes[@]}" ''; fi
    printf '%s passed, %s failed, %s skipped\n' "$passed" "$failed" "$skipped"
    exit $((failed > 0)) # without a number, the previous status would be used
}

skip() { # TITLE REASON
    skipped=$((skipped + 1))
    notes+=("SKIP    $1: $2")
}

# A command counts as one check, unless its output has a line "N passed, N failed, N skipped".
count() { # TITLE STATUS SECONDS LOG
    local title=$1 status=$2 seconds=$3 log=$4 counts p f s line
    counts=$(grep -E '^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$' "$log" | tail -n 1)
    if [ -z "$counts" ]; then
        p=$((status == 0)) f=$((status != 0)) s=0
        if [ "$status" = 0 ]; then counts=ok; else counts="failed (exit $status)"; fi
    else
        read -r p _ f _ s _ <<<"$counts"
        while read -r line; do notes+=("$line"); done < <(grep -E '^(SKIP|FAIL) ' "$log")
    fi
    if [ "$status" != 0 ] && [ "$f" = 0 ]; then f=1 counts+=" (exit $status)"; fi
    if [ "$f" != 0 ]; then notes+=("FAIL    step: $title"); fi
    passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
    times+=("$(printf '%5d s  %-34s %s' "$seconds" "$title" "$counts")")
}

step() { # TITLE COMMAND...
    local title=$1 start=$SECONDS status
    shift
    printf '\n== %s\n' "$title"
    "$@" 2>&1 </dev/null | tee "$logs/step"
    status=${PIPESTATUS[0]}
    count "$title" "$status" $((SECONDS - start)) "$logs/step"
    return "$status"
}

# Runs a step in the background. `wait_for_background` waits for all of them and shows their output.
background_step() { # TITLE COMMAND...
    local title=$1 number=${#times[@]}.${#background[@]}.${#long[@]}
    shift
    set -m # its own process group, which can be stopped as a whole
    {
        start=$SECONDS status=0
        trap - EXIT
        "$@" >"$logs/$number" 2>&1 </dev/null || status=$?
        echo $((SECONDS - start)) >"$logs/$number.seconds"
        exit $status
    } &
    set +m
    background+=("$! $number $title")
}
# Runs a step in the background. Only `wait_for_all` waits for it.
long_step() { # TITLE COMMAND...
    background_step "$@"
    long+=("${background[-1]}")
    unset 'background[-1]'
}
wait_for_all() {
    background+=("${long[@]}") long=()
    wait_for_background
}
wait_for_background() { # fails if a background step failed
    local one pid number title status all=0
    for one in "${background[@]}"; do
        read -r pid number title <<<"$one"
        status=0
        wait "$pid" || status=$?
        printf '\n== %s\n' "$title"
        cat "$logs/$number"
        count "$title" "$status" "$(cat "$logs/$number.seconds" 2>/dev/null || echo 0)" "$logs/$number"
        if [ "$status" != 0 ]; then all=1; fi
    done
    background=()
    return $all
}
