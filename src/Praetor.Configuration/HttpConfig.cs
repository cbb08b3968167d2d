using System.Net;
using Praetor.Configuration.Build;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Network;
using Praetor.Model.Rpc;

namespace Praetor.Configuration;

/// <summary>How the HTTP API behaves.</summary>
public sealed partial record HttpConfig
{
    // Go's default.
    private const int MaxHeaderBytesDefault = 1024 * 1024;

    public static HttpConfig Default { get; } = Read(ConfigReader.Defaults);

    /// <summary>The networks from which writes are allowed, parsed.</summary>
    /// <remarks>Invalid networks are rejected when the configuration is loaded.</remarks>
    public IReadOnlyList<IPNetwork> WriterNetworks =>
        [
            .. AllowWriteFrom.SelectMany(static text =>
                IPText.TryParseNetwork(text, out var network) ? new[] { network } : []
            ),
        ];

    /// <summary>The maximum size of a request's headers, in bytes.</summary>
    public required int MaxHeaderBytes { get; init; }

    /// <summary>How long clients and requests may take.</summary>
    public required HttpTimeouts Timeouts { get; init; }

    /// <summary><see cref="DefaultQueryTime"/> and <see cref="MaxQueryTime"/>, for the code that waits.</summary>
    public WaitSettings QueryWaits => new(DefaultQueryTime.ToTimeout(), MaxQueryTime.ToTimeout());

    internal static HttpConfig Read(ConfigReader read) =>
        new(read)
        {
            MaxHeaderBytes = read.Get(HttpKeys.MaxHeaderBytes) is > 0 and var bytes ? bytes : MaxHeaderBytesDefault,
            Timeouts = HttpTimeouts.From(read),
        };
}
