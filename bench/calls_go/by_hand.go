package main

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
)

const connections = 256 // As ClientOptions::max_connections.

type listed struct {
	api, postgres string
	isPrimary     bool // Only a DCS shows that.
}

type memberStatus struct {
	State, Role string
	Patroni     struct{ Scope string }
}

func isPrimary(role string) bool { return role == "primary" || role == "master" }

var client = sync.OnceValue(func() *http.Client {
	authorities := x509.NewCertPool()
	if file := setting("CA"); file != "" {
		authorities.AppendCertsFromPEM(must(os.ReadFile(file)))
	}
	return &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: authorities}}}
})

// fetch sends GET, or POST if there is a body.
func fetch[T any](url, body string) (document T) {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	response := must(client().Do(must(http.NewRequest(method, url, strings.NewReader(body)))))
	defer response.Body.Close()
	check(json.Unmarshal(must(io.ReadAll(response.Body)), &document))
	return document
}

func directory(port string) map[string]string {
	type listing struct {
		Node struct{ Nodes []struct{ Key, Value string } }
	}
	addresses := map[string]string{}
	for _, node := range fetch[listing](setting("DCS")+"/v2/keys/patroni-"+port+"?recursive=true&quorum=true", "").Node.Nodes {
		addresses[node.Key[strings.LastIndex(node.Key, "/"):strings.LastIndex(node.Key, ":")]] = node.Value
	}
	return addresses
}

func memberValues() (values [][]byte) {
	url := setting("DCS") + setting("KEYS_PATH")
	if setting("KIND") == "consul" {
		for _, pair := range fetch[[]struct {
			Key   string
			Value []byte
		}](url, "") {
			if strings.Contains(pair.Key, "/members/") {
				values = append(values, pair.Value)
			}
		}
		return values
	}
	for _, pair := range fetch[struct{ Kvs []struct{ Key, Value []byte } }](url, setting("KEYS_BODY")).Kvs {
		if bytes.Contains(pair.Key, []byte("/members/")) {
			values = append(values, pair.Value)
		}
	}
	return values
}

func listedMembers() (members []listed) {
	if setting("KIND") == "registrator" {
		servers, scheme := directory("5432"), "http://"
		if setting("CA") != "" {
			scheme = "https://"
		}
		for container, api := range directory("8008") {
			members = append(members, listed{api: scheme + api, postgres: servers[container]})
		}
		return members
	}
	for _, value := range memberValues() {
		var member struct {
			API      string `json:"api_url"`
			Postgres string `json:"conn_url"`
			Role     string `json:"role"`
		}
		check(json.Unmarshal(value, &member))
		members = append(members, listed{strings.TrimSuffix(member.API, "/patroni"), strings.Split(member.Postgres, "/")[2], isPrimary(member.Role)})
	}
	return members
}

func statuses(members []listed) []memberStatus {
	results := make([]memberStatus, len(members))
	var group sync.WaitGroup
	for first := range min(connections, len(members)) {
		group.Go(func() {
			for i := first; i < len(members); i += connections {
				results[i] = fetch[memberStatus](members[i].api+"/patroni", "")
			}
		})
	}
	group.Wait()
	return results
}

func runningMembers() string {
	count := 0
	for _, status := range statuses(listedMembers()) {
		if status.State == "running" {
			count++
		}
	}
	return strconv.Itoa(count)
}

func findPrimary() string {
	members := listedMembers()
	if setting("KIND") == "registrator" {
		for i, status := range statuses(members) {
			members[i].isPrimary = isPrimary(status.Role) && status.Patroni.Scope == string(scope)
		}
	}
	for _, member := range members {
		if member.isPrimary {
			return member.postgres
		}
	}
	return "no primary"
}

func unprepared(run call) func() call { return func() call { return run } }

// callsByHand are the calls as a program without libpatroni makes them.
var callsByHand = calls{
	"discover": unprepared(func() string { return strconv.Itoa(len(listedMembers())) }),
	"status":   unprepared(runningMembers),
	"get":      unprepared(func() string { return fetch[memberStatus](setting("API")+"/patroni", "").Role }),
	"config":   unprepared(func() string { return fmt.Sprint(fetch[map[string]any](setting("API")+"/config", "")["ttl"]) }),
	"start":    unprepared(findPrimary),
}
