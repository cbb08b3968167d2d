// Does the work of Launcher.cs before the .NET runtime starts, which would cost ten times as much as a short program.
// Only the native executable for Linux links this file. Launcher.cs documents and writes the request.
//
// After any failure, `launch` returns. The runtime then starts, and the managed launcher tries again and reports the error.
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

// The request has one character for each byte, and .NET has encoded those characters as UTF-8.
// The result is a copy, because the managed launcher may still need the original.
static char *decode(const char *text) {
  char *bytes = malloc(strlen(text) + 1);
  if (bytes == NULL) return NULL;
  char *next = bytes;
  for (const unsigned char *at = (const unsigned char *)text; *at != 0; at++) {
    if (*at >= 0x80 && at[1] != 0) {
      *next++ = (char)((at[0] << 6) | (at[1] & 0x3F));
      at++;
    } else {
      *next++ = (char)*at;
    }
  }
  *next = 0;
  return bytes;
}

// Returns the values of PREFIX0, PREFIX1 and so on, followed by a null pointer.
static char **read_list(const char *prefix) {
  char **list = NULL;
  for (size_t count = 0;; count++) {
    char name[64];
    snprintf(name, sizeof name, "%s%zu", prefix, count);
    const char *value = getenv(name);
    if ((list = realloc(list, (count + 1) * sizeof *list)) == NULL) return NULL;
    list[count] = NULL;
    if (value == NULL) return list;
    if ((list[count] = decode(value)) == NULL) return NULL;
  }
}

static int limit_open_files(const char *soft) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return -1;
  limit.rlim_cur = strtoull(soft, NULL, 10);
  return setrlimit(RLIMIT_NOFILE, &limit);
}

// 101 is the first priority that programs may use, so this runs before the constructors of the runtime.
__attribute__((constructor(101))) static void launch(void) {
  const char *program = getenv("PRAETOR_LAUNCH");
  if (program == NULL) return;
  const char *files = getenv("PRAETOR_LAUNCH_FILES");
  char **words = read_list("PRAETOR_LAUNCH_WORD_");
  char **variables = read_list("PRAETOR_LAUNCH_VARIABLE_");
  if (words == NULL || variables == NULL) return;
  if (getenv("PRAETOR_LAUNCH_GROUP") != NULL && setpgid(0, 0) != 0) return;
  if (getenv("PRAETOR_LAUNCH_MERGED") != NULL && dup2(STDOUT_FILENO, STDERR_FILENO) < 0) return;
  if (files != NULL && limit_open_files(files) != 0) return;
  if (signal(SIGPIPE, SIG_DFL) == SIG_ERR) return;
  execve(program, words, variables);
}
