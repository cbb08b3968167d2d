namespace Praetor.Certificates.Connections;

/// <summary>A request or a redirect breaks a rule of <see cref="OutgoingHttp"/>.</summary>
/// <param name="reason">Contains no secret, and nothing from a response.</param>
public sealed class UnsentRequestException(string reason) : HttpRequestException(reason)
{
    /// <summary>The location of the redirect that was not followed, or null.</summary>
    public string? Location { get; init; }
}
