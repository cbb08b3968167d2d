using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Diagnostics;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Profiles;

/// <summary>
/// Serves process profiles at <c>/debug/pprof/</c>, where Go's tools expect them. Threads take the place of goroutines.
/// With ACLs, the client needs <c>operator:read</c>. Without ACLs, <c>enable_debug</c> must be set.
/// </summary>
internal sealed class ProfileEndpoints(ApiAgent agent)
{
    private const int SecondsDefault = 30;

    // One day is longer than anyone waits, and within the range of a timer. A longer profile is rejected.
    private const int SecondsMax = 24 * 60 * 60;

    private static readonly string[] Names =
    [
        "allocs",
        "block",
        "cmdline",
        "goroutine",
        "heap",
        "mutex",
        "profile",
        "symbol",
        "threadcreate",
    ];

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [new("/debug/pprof/", Scope.Global, "seconds debug", RespondAsync) { IsForDebuggers = true }];

    private async ValueTask RespondAsync(ApiExchange exchange)
    {
        var config = agent.Agent.Config;
        if (!config.Node.EnableDebug && !config.Acl.Enabled)
        {
            await exchange.RespondAsync(StatusCodes.Status404NotFound);
            return;
        }

        if (!await _permissions.MayAsync(exchange, AclResource.Operator, AclAccess.Read, ""))
        {
            return;
        }

        exchange.Headers.XContentTypeOptions = "nosniff";
        await (
            exchange.PathRestText() switch
            {
                "" => exchange.RespondWithTextAsync(StatusCodes.Status200OK, Index(), "text/html; charset=utf-8"),
                "cmdline" => exchange.RespondWithTextAsync(StatusCodes.Status200OK, CommandLine()),
                "symbol" => exchange.RespondWithTextAsync(StatusCodes.Status200OK, "num_symbols: 0\n"),
                "trace" => exchange.RespondWithTextAsync(
                    StatusCodes.Status501NotImplemented,
                    "Execution traces require the Go runtime, which Praetor does not use. Use /debug/pprof/profile to see which threads are busy\n"
                ),
                "profile" => RespondWithCpuProfileAsync(exchange),
                "goroutine" or "threadcreate" => RespondWithThreadsAsync(exchange),
                "heap" or "allocs" => RespondAsync(exchange, Heap()),
                "block" or "mutex" => RespondAsync(
                    exchange,
                    new PprofProfile("contentions", "count", [("all locks", Monitor.LockContentionCount)])
                ),
                _ => RejectAsync(exchange),
            }
        );
    }

    private static ValueTask RejectAsync(ApiExchange exchange)
    {
        exchange.Headers["X-Go-Pprof"] = "1";
        return exchange.RespondWithTextAsync(StatusCodes.Status404NotFound, "Unknown profile\n");
    }

    private static string Index()
    {
        var links = Names.Select(static name => $"<li><a href=\"{name}\">{name}</a></li>\n");
        return $"<html>\n<head><title>/debug/pprof/</title></head>\n<body>\n<ul>\n{string.Concat(links)}</ul>\n</body>\n</html>\n";
    }

    /// <summary>The arguments with zero bytes between them, as in <c>/proc/self/cmdline</c>.</summary>
    private static string CommandLine() =>
        string.Join('\0', [Environment.ProcessPath, .. WithoutSecrets(Environment.GetCommandLineArgs().Skip(1))]);

    /// <summary>
    /// Hides the values of the flags that can have a token, a gossip key or the credentials of a cloud.
    /// </summary>
    internal static IEnumerable<string> WithoutSecrets(IEnumerable<string> arguments)
    {
        var isValue = false;
        foreach (var argument in arguments)
        {
            var flag = argument.Split('=', 2)[0];
            var isSecret = flag.TrimStart('-') is "hcl" or "encrypt" or "retry-join" or "retry-join-wan";
            yield return isValue ? "hidden"
            : isSecret && flag != argument ? flag + "=hidden"
            : argument;
            isValue = !isValue && isSecret && flag == argument;
        }
    }

    /// <summary>Measures for a while how long each thread runs.</summary>
    private async ValueTask RespondWithCpuProfileAsync(ApiExchange exchange)
    {
        var seconds =
            int.TryParse(exchange.Query.Get("seconds"), CultureInfo.InvariantCulture, out var given) && given > 0
                ? given
                : SecondsDefault;
        if (seconds > SecondsMax)
        {
            await exchange.RespondBadRequestAsync("A profile takes at most 24 hours\n");
            return;
        }

        var before = agent.Process.Threads().ToDictionary(static thread => thread.Id);
        await Task.Delay(TimeSpan.FromSeconds(seconds), exchange.Aborted);
        var used = agent
            .Process.Threads()
            .Select(thread => (thread.Name, thread.ProcessorTime - before.GetValueOrDefault(thread.Id).ProcessorTime));
        await RespondAsync(
            exchange,
            new PprofProfile("cpu", "nanoseconds", [.. used.Select(static it => (it.Name, it.Item2.Ticks * 100))])
            {
                Duration = TimeSpan.FromSeconds(seconds),
            }
        );
    }

    private ValueTask RespondWithThreadsAsync(ApiExchange exchange)
    {
        var threads = agent.Process.Threads();
        return exchange.Query.Get("debug") is "" or "0"
            ? RespondAsync(
                exchange,
                new PprofProfile("goroutine", "count", [.. threads.Select(static thread => (thread.Name, 1L))])
            )
            : exchange.RespondWithTextAsync(StatusCodes.Status200OK, Describe(threads));
    }

    /// <summary>A paragraph for each thread, in the form of a dump of goroutines.</summary>
    private static string Describe(IReadOnlyList<ThreadUse> threads)
    {
        var text = new StringBuilder();
        foreach (var thread in threads)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"goroutine {thread.Id} [{thread.State}]:\n{thread.Name}()\n\tprocessor time {thread.ProcessorTime.TotalSeconds} s\n\n"
            );
        }

        return text.ToString();
    }

    /// <summary>What is in use, by the generations of the garbage collector.</summary>
    private static PprofProfile Heap()
    {
        string[] names = ["generation 0", "generation 1", "generation 2", "large objects", "pinned objects"];
        var sizes = GC.GetGCMemoryInfo(GCKind.Any).GenerationInfo;
        var samples = new List<(string, long)>();
        for (var at = 0; at < Math.Min(names.Length, sizes.Length); at++)
        {
            samples.Add((names[at], sizes[at].SizeAfterBytes));
        }

        return new PprofProfile("inuse_space", "bytes", samples);
    }

    /// <summary>Responds with a profile for <c>go tool pprof</c>, or as text with <c>?debug=1</c>.</summary>
    private static ValueTask RespondAsync(ApiExchange exchange, PprofProfile profile)
    {
        if (exchange.Query.Get("debug") is not ("" or "0"))
        {
            var lines = profile.Samples.Select(it =>
                string.Create(CultureInfo.InvariantCulture, $"{it.Name}: {it.Value} {profile.Unit}\n")
            );
            return exchange.RespondWithTextAsync(StatusCodes.Status200OK, string.Concat(lines));
        }

        exchange.Headers.ContentDisposition = "attachment; filename=\"profile\"";
        return exchange.RespondWithBytesAsync(
            StatusCodes.Status200OK,
            profile.Encode(TimeProvider.System.GetUtcNow()),
            "application/octet-stream"
        );
    }
}
