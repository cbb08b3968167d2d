namespace Praetor.Model.Watches;

/// <summary>A watch that an agent runs: one of the <c>watches</c> in its configuration files.</summary>
public sealed record WatchDefinition
{
    public required WatchQuery Query { get; init; }

    /// <summary>The datacenter that it reads from; empty for the agent's own.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The ACL token that it reads with; empty for the agent's default token.</summary>
    public string Token { get; init; } = "";

    /// <summary>Whether any server may respond.</summary>
    public bool AllowsStale { get; init; }

    /// <summary>The command that is run on each change; empty if a URL is called.</summary>
    public IReadOnlyList<string> Command { get; init; } = [];

    /// <summary>Whether a shell runs the command.</summary>
    public bool UsesShell { get; init; }

    /// <summary>The URL that is called on each change; null if a command is run.</summary>
    public WatchWebhook? Webhook { get; init; }
}

/// <summary>A URL that a watch calls on each change.</summary>
public sealed record WatchWebhook
{
    /// <summary>An HTTP or HTTPS URL.</summary>
    public required string Url { get; init; }

    public string Method { get; init; } = "POST";

    /// <summary>How long the response may take.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Headers to send in addition to the standard ones.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Headers { get; init; } =
        new SortedList<string, IReadOnlyList<string>>();

    /// <summary>Whether any certificate is accepted.</summary>
    public bool SkipsCertificateCheck { get; init; }
}
