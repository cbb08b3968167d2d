namespace Praetor.Model.Proxies;

/// <summary>
/// The first words of those errors of the built-in proxy that have their own remedy. A proxy reports them in
/// <see cref="CallCount.LastError"/>.
/// </summary>
public static class CallErrors
{
    public const string CannotConnect = "cannot connect to";
    public const string NoHealthyInstance = "no healthy instance of";
    public const string RateLimit = "a request is over the rate limit";
}
