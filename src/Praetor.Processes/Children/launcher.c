// Does the work of Launcher.cs between .NET's fork and its exec, which saves a second start of the executable.
// Only the native executable for Linux links this file, with `--wrap=execve`. Launcher.cs documents and writes the request.
//
// After vfork, the child shares its parent's memory. This code therefore uses only the stack, and takes no lock.
// After any failure, `launch` returns. The executable then starts, and the managed launcher tries again and reports the error.
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

// Enough for 8,000 variables, and a small part of a thread's stack. The managed launcher takes larger requests.
#define STACK_BYTES_MAX (128 * 1024)

int __real_execve(const char *path, char *const arguments[], char *const environment[]);

// Returns the rest of the text after the prefix, or null if the text has no such prefix.
static char *skip(char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

static char *find(char *const request[], const char *prefix) {
  char *value = NULL;
  while (*request != NULL && value == NULL) value = skip(*request++, prefix);
  return value;
}

static int is_ascii(const char *text) {
  while (*text != 0 && (unsigned char)*text < 0x80) text++;
  return *text == 0;
}

// The request has one character for each byte, and .NET has encoded those characters as UTF-8.
// A changed text goes to `*space`, because the managed launcher may still need the original.
static char *decode(char *text, char **space) {
  if (is_ascii(text)) return text;
  char *bytes = *space, *next = bytes;
  for (const unsigned char *at = (const unsigned char *)text; *at != 0; at++) {
    if (*at >= 0x80 && at[1] != 0) {
      *next++ = (char)((at[0] << 6) | (at[1] & 0x3F));
      at++;
    } else {
      *next++ = (char)*at;
    }
  }
  *next = 0;
  *space = next + 1;
  return bytes;
}

// Fills the list with the values of PREFIX0, PREFIX1 and so on, followed by null pointers.
static void read_list(char *const request[], size_t count, const char *prefix, char *list[], char **space) {
  memset(list, 0, (count + 1) * sizeof *list);
  for (size_t at = 0; at < count; at++) {
    char *rest = skip(request[at], prefix);
    if (rest == NULL) continue;
    size_t index = strtoul(rest, &rest, 10);
    if (index < count && *rest == '=') list[index] = decode(rest + 1, space);
  }
}

static int limit_open_files(const char *soft) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return -1;
  limit.rlim_cur = strtoull(soft, NULL, 10);
  return setrlimit(RLIMIT_NOFILE, &limit);
}

static void launch(const char *program, char *const request[]) {
  size_t count = 0, bytes = 0;
  for (; request[count] != NULL; count++) bytes += is_ascii(request[count]) ? 0 : strlen(request[count]);
  if (2 * count * sizeof(char *) + bytes > STACK_BYTES_MAX) return;

  char *words[count + 1], *variables[count + 1], decoded[bytes + 1], *space = decoded;
  read_list(request, count, "PRAETOR_LAUNCH_WORD_", words, &space);
  read_list(request, count, "PRAETOR_LAUNCH_VARIABLE_", variables, &space);
  const char *files = find(request, "PRAETOR_LAUNCH_FILES=");
  if (find(request, "PRAETOR_LAUNCH_GROUP=") != NULL && setpgid(0, 0) != 0) return;
  if (find(request, "PRAETOR_LAUNCH_MERGED=") != NULL && dup2(STDOUT_FILENO, STDERR_FILENO) < 0) return;
  if (files != NULL && limit_open_files(files) != 0) return;
  if (signal(SIGPIPE, SIG_DFL) == SIG_ERR) return;
  __real_execve(program, words, variables);
}

int __wrap_execve(const char *path, char *const arguments[], char *const environment[]) {
  const char *program = find(environment, "PRAETOR_LAUNCH=");
  if (program != NULL) launch(program, environment);
  return __real_execve(path, arguments, environment);
}
