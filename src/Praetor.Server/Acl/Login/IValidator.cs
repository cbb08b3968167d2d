using Praetor.Acl.Jwt;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// Checks the credentials for one auth method. Creating one checks the configuration and uses no network. Calls may
/// overlap.
/// </summary>
internal interface IValidator
{
    /// <summary>
    /// An identity with all fields and variables of the auth method, against which binding rules are checked when they
    /// are written.
    /// </summary>
    LoginIdentity EmptyIdentity { get; }

    /// <summary>
    /// Fetches what the provider publishes, if anything, so that a wrong URL is refused when the auth method is
    /// written.
    /// </summary>
    /// <exception cref="AuthMethodException">It cannot be fetched.</exception>
    Task CheckProviderAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <exception cref="AuthMethodException">The token proves no identity.</exception>
    Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken);
}
