namespace Praetor.Client.Models;

/// <summary>An instance with its node and its health.</summary>
public sealed partial class ServiceEntry
{
    /// <summary>Where to connect: the address of the instance, or else of its node.</summary>
    public string Host => Service.Address.Length > 0 ? Service.Address : Node.Address;

    /// <summary>
    /// The worst status of the checks: passing, warning or critical. Any other status of a check counts as critical.
    /// </summary>
    public CheckStatus Status
    {
        get
        {
            if (Checks.Any(it => it.Status != CheckStatus.Passing && it.Status != CheckStatus.Warning))
            {
                return CheckStatus.Critical;
            }

            return Checks.Any(it => it.Status == CheckStatus.Warning) ? CheckStatus.Warning : CheckStatus.Passing;
        }
    }
}
