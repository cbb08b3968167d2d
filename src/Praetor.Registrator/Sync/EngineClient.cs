using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Wire;
using Praetor.Registrator.Containers;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;

namespace Praetor.Registrator.Sync;

/// <summary>
/// Reads from the API of a container engine. The paths contain no API version, so the engine uses its newest version.
/// Every failure is an <see cref="IOException"/>.
/// </summary>
internal sealed class EngineClient(DockerHost host, ClientTlsSettings? tls, TimeProvider time) : IDisposable
{
    // The container list takes one or two kilobytes per container. A response above this limit is an error.
    private const int ResponseLengthMax = 32 * 1024 * 1024;

    // An event includes its container's labels. An event above this limit closes the stream.
    private const int EventLengthMax = 1024 * 1024;

    // An inspection blocks while its container starts or stops, which delays the whole round. An inspection that times
    // out is retried later.
    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(10);

    // The engine sends nothing while nothing happens, so only a new subscription shows that the connection still works.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromMinutes(5);

    private readonly HttpClient _http = new(host.Handler(tls))
    {
        BaseAddress = host.Url,
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = ResponseLengthMax,
    };

    public string Address => host.SocketPath ?? host.Url.Authority;

    /// <summary>Sends a GET request and returns the JSON response, or null for status 404.</summary>
    public async Task<EngineJson?> GetAsync(string path, CancellationToken cancellationToken)
    {
        using var limit = new ResettableTimeout(ResponseTimeout, time, cancellationToken);
        try
        {
            using var response = await _http.GetAsync(new Uri(path, UriKind.Relative), limit.Token);
            var body = await response.Content.ReadAsByteArrayAsync(limit.Token);
            return response.StatusCode switch
            {
                HttpStatusCode.OK => EngineJson.Parse(body),
                HttpStatusCode.NotFound => null,
                var status => throw new HttpRequestException(
                    $"status {(int)status}: {DecodeBeginning(body)}",
                    inner: null,
                    status
                ),
            };
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonFormatException || limit.IsOver)
        {
            throw WrapFailure(path, failure);
        }
    }

    /// <summary>
    /// Delivers events in the engine's order. Returns after five minutes without an event, and throws if the stream
    /// closes.
    /// </summary>
    /// <param name="receive">Is first called with null, to signal that the subscription is active.</param>
    public async Task FollowAsync(Func<ContainerEvent?, ValueTask> receive, CancellationToken cancellationToken)
    {
        const string Path = "/events";
        using var limit = new ResettableTimeout(ResponseTimeout, time, cancellationToken);
        var isSubscribed = false;
        try
        {
            var url = new Uri(Path, UriKind.Relative);
            using var response = await _http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            var lines = PipeReader.Create(
                await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync(limit.Token)
            );
            isSubscribed = true;
            await receive(null);
            while (true)
            {
                limit.Restart(SilenceMax);
                if (ContainerEvent.Parse(EngineJson.Parse(await NextLineAsync(lines, limit.Token))) is { } happened)
                {
                    await receive(happened);
                }
            }
        }
        catch (OperationCanceledException) when (limit.IsOver && isSubscribed)
        {
            // The caller subscribes again.
        }
        catch (Exception failure) when (failure is HttpRequestException or JsonFormatException || limit.IsOver)
        {
            throw WrapFailure(Path, failure);
        }
    }

    public void Dispose() => _http.Dispose();

    // The engine's errors are short, but a proxy in front of it may send a whole page.
    private static string DecodeBeginning(byte[] body) =>
        Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, 300)).Trim();

    private static async Task<byte[]> NextLineAsync(PipeReader lines, CancellationToken cancellationToken)
    {
        while (true)
        {
            var read = await lines.ReadAsync(cancellationToken);
            if (read.Buffer.PositionOf((byte)'\n') is { } end)
            {
                var line = read.Buffer.Slice(0, end).ToArray();
                lines.AdvanceTo(read.Buffer.GetPosition(1, end));
                return line;
            }

            if (read.IsCompleted || read.Buffer.Length > EventLengthMax)
            {
                throw new IOException(read.IsCompleted ? "the event stream was closed" : "an event is too long");
            }

            lines.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    private static IOException WrapFailure(string path, Exception failure)
    {
        var reason =
            failure is OperationCanceledException ? "the request timed out"
            : failure.InnerException is DialException dial ? dial.Message
            : TlsFailure.FindReason(failure) ?? failure.GetBaseException().Message;
        return new IOException($"GET {path}: {reason}", failure);
    }
}
