namespace Praetor.Server.Requests;

/// <summary>A server's rate limits from <c>limits.request_limits</c>.</summary>
/// <param name="Mode">What happens to requests above the rates.</param>
/// <param name="ReadRate">Reads in a second; less than 0 for no limit.</param>
/// <param name="WriteRate">Writes in a second; less than 0 for no limit.</param>
public sealed record RequestLimits(RequestLimitMode Mode, double ReadRate, double WriteRate)
{
    /// <summary>Limits that let every request pass.</summary>
    public static RequestLimits None { get; } = new(RequestLimitMode.Disabled, -1, -1);
}

/// <summary>What happens to requests above the rates.</summary>
public enum RequestLimitMode
{
    /// <summary>Requests are neither counted nor limited.</summary>
    Disabled,

    /// <summary>Excess requests are logged and served.</summary>
    Permissive,

    /// <summary>Excess requests are logged and rejected.</summary>
    Enforcing,
}
