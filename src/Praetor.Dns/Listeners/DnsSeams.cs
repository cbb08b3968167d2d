using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;

namespace Praetor.Dns.Listeners;

/// <summary>The dependencies of the DNS server that tests can replace.</summary>
public sealed record DnsSeams
{
    public required TimeProvider Time { get; init; }

    /// <summary>Seeds the order of records. It is used by one thread at a time.</summary>
    public required Random Random { get; init; }

    /// <summary>Runs the UDP listener threads.</summary>
    public required ILoopThreads Threads { get; init; }

    /// <summary>
    /// Limits TCP connections and recursor sockets when file descriptors run low. Null sets no limit.
    /// </summary>
    public DescriptorLimit? Descriptors { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Where measurements go; null if none are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
