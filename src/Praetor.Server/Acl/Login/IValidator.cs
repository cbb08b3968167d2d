using Praetor.Acl.Jwt;

namespace Praetor.Server.Acl.Login;

/// <summary>
/// Validates the credentials for one auth method. The constructor validates the configuration without using the
/// network. Calls may be concurrent.
/// </summary>
internal interface IValidator
{
    /// <summary>
    /// An identity with all fields and variables of the auth method, against which binding rules are checked when they
    /// are written.
    /// </summary>
    LoginIdentity EmptyIdentity { get; }

    /// <summary>
    /// Fetches the provider's published data, if any, so that an auth method with a wrong URL is rejected when it is
    /// written.
    /// </summary>
    /// <exception cref="AuthMethodException">The data cannot be fetched.</exception>
    Task CheckProviderAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <exception cref="AuthMethodException">The token proves no identity.</exception>
    Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken);
}
