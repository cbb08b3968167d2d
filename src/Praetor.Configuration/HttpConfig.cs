using System.Net;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Configuration;

/// <summary>How the HTTP API behaves.</summary>
public sealed record HttpConfig
{
    // Go's default.
    private const int MaxHeaderBytesDefault = 1024 * 1024;

    public static HttpConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>Path prefixes that are rejected with status 403.</summary>
    public required IReadOnlyList<string> BlockEndpoints { get; init; }

    /// <summary>The headers that are added to every response.</summary>
    public required IReadOnlyDictionary<string, string> ResponseHeaders { get; init; }

    /// <summary>Networks that may write; all when empty.</summary>
    public required IReadOnlyList<string> AllowWriteFrom { get; init; }

    /// <summary>The networks from which writes are allowed, parsed.</summary>
    /// <remarks>Invalid networks are rejected when the configuration is loaded.</remarks>
    public IReadOnlyList<IPNetwork> WriterNetworks =>
        [
            .. AllowWriteFrom.SelectMany(static text =>
                IPText.TryParseNetwork(text, out var network) ? new[] { network } : []
            ),
        ];

    /// <summary>The names that the <c>Host</c> of a request may have; any when empty.</summary>
    public required IReadOnlyList<string> AllowedHosts { get; init; }

    /// <summary>The maximum size of a request's headers, in bytes.</summary>
    public required int MaxHeaderBytes { get; init; }

    /// <summary>How long clients and requests may take.</summary>
    public required HttpTimeouts Timeouts { get; init; }

    /// <summary>How long a blocking query waits if it has no ?wait.</summary>
    public required GoDuration DefaultQueryTime { get; init; }

    /// <summary>How long a blocking query may wait at most.</summary>
    public required GoDuration MaxQueryTime { get; init; }

    /// <summary><see cref="DefaultQueryTime"/> and <see cref="MaxQueryTime"/>, for the code that waits.</summary>
    public WaitSettings QueryWaits => new(DefaultQueryTime.ToTimeout(), MaxQueryTime.ToTimeout());

    /// <summary>Whether ?cached is honoured.</summary>
    public required bool UseCache { get; init; }

    /// <summary>
    /// The maximum staleness of catalog and health reads that specify no consistency mode. With 0, the leader serves
    /// them.
    /// </summary>
    public required GoDuration DiscoveryMaxStale { get; init; }

    internal static HttpConfig Read(ConfigReader read) =>
        new()
        {
            BlockEndpoints = read.Get(HttpKeys.BlockEndpoints),
            ResponseHeaders = read.Get(HttpKeys.ResponseHeaders),
            AllowWriteFrom = read.Get(HttpKeys.AllowWriteFrom),
            AllowedHosts = read.Get(HttpKeys.AllowedHosts),
            MaxHeaderBytes = read.Get(HttpKeys.MaxHeaderBytes) is > 0 and var bytes ? bytes : MaxHeaderBytesDefault,
            Timeouts = HttpTimeouts.From(read),
            DefaultQueryTime = read.Get(HttpKeys.DefaultQueryTime),
            MaxQueryTime = read.Get(HttpKeys.MaxQueryTime),
            UseCache = read.Get(HttpKeys.UseCache),
            DiscoveryMaxStale = read.Get(HttpKeys.DiscoveryMaxStale),
        };
}
