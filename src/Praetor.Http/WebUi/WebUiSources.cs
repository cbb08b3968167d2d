using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Ids;

namespace Praetor.Http.WebUi;

/// <summary>The files, settings and functions that the executable provides for serving the web UI.</summary>
public sealed record WebUiSources
{
    /// <summary>The configuration in effect, which a reload replaces.</summary>
    public required Func<AgentConfig> Config { get; init; }

    /// <summary>
    /// Reads a web UI file by a path from a request, or returns null. It must not read outside the web UI's directory.
    /// </summary>
    public required Func<string, CancellationToken, ValueTask<byte[]?>> ReadFile { get; init; }

    /// <summary>Whether the files are those in the executable, which never change.</summary>
    public required bool IsEmbedded { get; init; }

    /// <summary>Reads one of <c>ui_config.metrics_provider_files</c>.</summary>
    public required Func<string, CancellationToken, Task<string>> ReadScript { get; init; }

    /// <summary>
    /// Sends a GET with headers and reads the whole response, or throws <see cref="HttpRequestException"/>.
    /// </summary>
    public required Func<
        Uri,
        IReadOnlyList<KeyValuePair<string, string>>,
        CancellationToken,
        Task<HttpResponseMessage>
    > QueryMetricsBackend { get; init; }

    /// <summary>The source of nonces.</summary>
    public required IEntropy Entropy { get; init; }

    public required ILogger Logger { get; init; }
}
