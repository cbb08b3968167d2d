using System.Net;
using Praetor.Configuration.Schema;
using Praetor.Model.Protos;

namespace Praetor.Configuration.Sources;

/// <summary>The sources of a configuration: the parsed command line of the agent.</summary>
public sealed record ConfigInput
{
    /// <summary>The error text for an unknown format. The missing quote is missing in Consul too.</summary>
    internal const string UnknownFormat = "-config-format must be either 'hcl' or 'json";

    /// <summary>Whether the agent runs in development mode (<c>-dev</c>).</summary>
    public bool DevMode { get; init; }

    /// <summary>Files and directories in the order given (<c>-config-file</c>, <c>-config-dir</c>).</summary>
    public IReadOnlyList<string> Paths { get; init; } = [];

    /// <summary>
    /// <c>hcl</c> or <c>json</c> for every file (<c>-config-format</c>); empty to use each file's extension.
    /// </summary>
    public string Format { get; init; } = "";

    /// <summary>Pieces of HCL in the order given (<c>-hcl</c>).</summary>
    public IReadOnlyList<string> Fragments { get; init; } = [];

    /// <summary>
    /// The values from <c>auto_config</c>. Null if it is disabled or the servers have not responded yet.
    /// </summary>
    public AutoConfigValues? FromServers { get; init; }

    /// <summary>Whether no agent starts with the result, so that the host needs no address for a cluster.</summary>
    public bool IsOnlyValidated { get; init; }

    /// <summary>
    /// The address that the running agent advertises, or null before its start. A reload uses this address if the host
    /// no longer has exactly one candidate.
    /// </summary>
    public IPAddress? RunningAddress { get; init; }

    /// <summary>Flags that are lists or maps: the values of files are added after them.</summary>
    internal RawConfig Lists { get; init; } = RawConfig.Empty;

    /// <summary>Flags with one value: they win over files.</summary>
    internal RawConfig Scalars { get; init; } = RawConfig.Empty;

    /// <summary>A warning for each deprecated flag that is used.</summary>
    internal IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Whether the format is valid. An empty format means that the file's extension decides.</summary>
    internal static bool IsKnownFormat(string format) => format is "" or "hcl" or "json";
}
