// minimal_list PORT BODY
//
// The least that `patronictl list` must do: sends one range request to etcd on 127.0.0.1 and prints
// the response without decoding it. bench/startup.py builds it.
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int main(int argc, char** argv) {
    static char buffer[65536];
    if (argc != 3) {
        fputs("minimal_list PORT BODY\n", stderr);
        return 2;
    }
    const struct sockaddr_in address = {.sin_family = AF_INET,
                                        .sin_port = htons((uint16_t)strtol(argv[1], NULL, 10)),
                                        .sin_addr = {htonl(INADDR_LOOPBACK)}};
    ssize_t size = snprintf(buffer, sizeof buffer,
                            "POST /v3/kv/range HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n"
                            "Content-Type: application/json\r\nGrpc-Metadata-hasleader: true\r\n"
                            "Content-Length: %zu\r\n\r\n%.1000s",
                            strlen(argv[2]), argv[2]);
    const int server = socket(AF_INET, SOCK_STREAM, 0);
    if (connect(server, (const struct sockaddr*)&address, sizeof address) != 0 ||
        write(server, buffer, (size_t)size) != size) {
        perror("minimal_list");
        return 1;
    }
    while ((size = read(server, buffer, sizeof buffer)) > 0) {
        fwrite(buffer, 1, (size_t)size, stdout);
    }
    return size == 0 ? 0 : 1;
}
