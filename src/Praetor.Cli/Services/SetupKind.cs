namespace Praetor.Cli.Services;

/// <summary>The words in which the setup of a service differs from the setup of a gateway.</summary>
internal sealed record SetupKind
{
    public static readonly SetupKind Service = new()
    {
        Noun = "service",
        Command = "praetor services",
        Proxy = "sidecar",
    };

    public static readonly SetupKind Gateway = new()
    {
        Noun = "gateway",
        Command = "praetor gateway",
        Proxy = "gateway",
    };

    /// <summary>The word for messages. The accessor IDs of tokens are also derived from it.</summary>
    public required string Noun { get; init; }

    /// <summary>The group of the commands <c>add</c>, <c>remove</c> and <c>token</c>.</summary>
    public required string Command { get; init; }

    /// <summary>The word for the proxy, in messages and in the name of its systemd unit.</summary>
    public required string Proxy { get; init; }
}
