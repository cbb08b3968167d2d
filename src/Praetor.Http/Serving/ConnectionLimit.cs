using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Http.Serving;

/// <summary>
/// Limits the concurrent connections of each client address, so that a client that leaks connections harms only itself.
/// An excess connection gets an error response, and is closed without being read.
/// </summary>
internal sealed partial class ConnectionLimit(int perClientMax, TimeProvider time, ILogger<ConnectionLimit> logger)
{
    // Consul's words.
    private const string Body = "Your IP is issuing too many concurrent connections, please rate limit your calls\n";

    private static readonly byte[] Rejection = System.Text.Encoding.ASCII.GetBytes(
        "HTTP/1.1 429 Too Many Requests\r\nContent-Type: text/plain\r\n"
            + $"Content-Length: {Body.Length}\r\nConnection: close\r\n\r\n{Body}"
    );

    private readonly ConcurrentDictionary<IPAddress, int> _open = new();
    private readonly RateLimitedLog _rejected = new(time, TimeSpan.FromSeconds(1));

    /// <summary>The limit; 0 is none. May change at any time: connections that are open stay.</summary>
    public int PerClientMax { get; set; } = perClientMax;

    /// <summary>Wraps a connection handler with the limit.</summary>
    /// <param name="serve">The inner connection handler.</param>
    /// <param name="responses">Whether a rejected client gets an HTTP response. A TLS client could not read it.</param>
    public ConnectionDelegate Wrap(ConnectionDelegate serve, bool responses) =>
        async connection =>
        {
            if ((connection.RemoteEndPoint as IPEndPoint)?.Address is not { } client)
            {
                await serve(connection);
                return;
            }

            if (_open.AddOrUpdate(client, 1, static (_, count) => count + 1) > PerClientMax && PerClientMax > 0)
            {
                Leave(client);
                if (_rejected.IsDue(out var suppressed))
                {
                    LogRejected(logger, client, suppressed);
                }

                if (responses)
                {
                    await connection.Transport.Output.WriteAsync(Rejection);
                }

                await connection.Transport.Output.CompleteAsync();
                return;
            }

            try
            {
                await serve(connection);
            }
            finally
            {
                Leave(client);
            }
        };

    /// <summary>
    /// Decrements a client's count. The entry is removed at zero, so the table holds only connected clients.
    /// </summary>
    private void Leave(IPAddress client)
    {
        while (_open.TryGetValue(client, out var count))
        {
            var done =
                count == 1
                    ? _open.TryRemove(KeyValuePair.Create(client, count))
                    : _open.TryUpdate(client, count - 1, count);
            if (done)
            {
                return;
            }
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "rejecting HTTP conn because http_max_conns_per_client exceeded: from={Client} rejected_since_last_line={Suppressed}"
    )]
    private static partial void LogRejected(ILogger logger, IPAddress client, long suppressed);
}
