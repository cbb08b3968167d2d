namespace Praetor.Client;

/// <summary>A rule for the connections from one service to another.</summary>
public sealed partial class Intention
{
    /// <summary>The calling service, or <c>*</c>.</summary>
    public required string SourceName { get; set; }

    /// <summary>The called service, or <c>*</c>.</summary>
    public required string DestinationName { get; set; }

    /// <summary>
    /// <c>allow</c> or <c>deny</c>; empty if its <c>service-intentions</c> entry decides for each HTTP request.
    /// </summary>
    public string Action
    {
        get => field ?? "";
        set;
    }
}

internal sealed record IntentionVerdict(bool Allowed);
