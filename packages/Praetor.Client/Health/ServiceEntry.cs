namespace Praetor.Client;

/// <summary>An instance with its node and its health.</summary>
public sealed partial class ServiceEntry
{
    /// <summary>Where the instance is registered.</summary>
    public required CatalogNode Node { get; init; }

    /// <summary>The instance as it was registered.</summary>
    public required ServiceInstance Service { get; init; }

    /// <summary>The checks of the instance and of its node.</summary>
    public IReadOnlyList<CheckResult> Checks
    {
        get => field ?? [];
        init;
    }

    /// <summary>Where to connect: the address of the instance, or else of its node.</summary>
    public string Host => Service.Address.Length > 0 ? Service.Address : Node.Address;

    /// <summary>The worst status of the checks; passing if there are none.</summary>
    public CheckStatus Status => Checks.Count == 0 ? CheckStatus.Passing : Checks.Min(it => it.Status);
}
