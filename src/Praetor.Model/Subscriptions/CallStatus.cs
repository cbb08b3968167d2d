namespace Praetor.Model.Subscriptions;

/// <summary>How a gRPC call ended.</summary>
/// <param name="Code">The reason, by which callers decide what to do.</param>
/// <param name="Text">The error message, which is Consul's text where one exists.</param>
public sealed record CallStatus(CallCode Code, string Text)
{
    public static CallStatus Ok { get; } = new(CallCode.Ok, "");

    /// <summary>The state was replaced: the caller must discard its data, and subscribe again.</summary>
    public static CallStatus MustReset { get; } =
        new(CallCode.Aborted, "subscription closed by server, client must reset state and resubscribe");
}

/// <summary>The codes of gRPC that occur here.</summary>
public enum CallCode
{
    Ok = 0,
    Unknown = 2,
    InvalidArgument = 3,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    Aborted = 10,
    Unimplemented = 12,
    Internal = 13,
    Unavailable = 14,
    Unauthenticated = 16,
}
