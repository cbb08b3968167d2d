using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;

namespace Praetor.Configuration;

/// <summary>The timeouts of the HTTP API's connections. Zero or less means that a timeout is not set.</summary>
public sealed record HttpTimeouts
{
    /// <summary>The time for receiving the headers of a request.</summary>
    public TimeSpan ReadHeader { get; init; }

    /// <summary>The time from the end of a request's headers to the end of its body.</summary>
    public TimeSpan Read { get; init; }

    /// <summary>The time from the end of a request's headers to the end of the response.</summary>
    public TimeSpan Write { get; init; }

    /// <summary>The time between two requests of a connection.</summary>
    public TimeSpan Idle { get; init; }

    internal static HttpTimeouts From(ConfigReader read) =>
        new()
        {
            ReadHeader = read.Get(HttpKeys.ReadHeaderTimeout).ToTimeout(),
            Read = read.Get(HttpKeys.ReadTimeout).ToTimeout(),
            Write = read.Get(HttpKeys.WriteTimeout).ToTimeout(),
            Idle = read.Get(HttpKeys.IdleTimeout).ToTimeout(),
        };
}
