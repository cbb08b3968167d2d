using Praetor.Configuration.Definitions;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Validates services and checks that clients register, with Consul's error texts and in its order.</summary>
internal static class ServiceRules
{
    /// <summary>Why a service is not valid; null if it is.</summary>
    public static RegistrationFault? FaultOf(ServiceDefinition definition)
    {
        if (definition.Name.Length == 0)
        {
            return RegistrationFault.Invalid("Missing service name");
        }

        if (definition.Address is "0.0.0.0" or "::" or "[::]")
        {
            return RegistrationFault.Invalid("Invalid service address");
        }

        if (definition.Weights?.FaultOfRange() is { } weights)
        {
            return RegistrationFault.Invalid($"Invalid Weights: {weights}");
        }

        if (MetadataRules.FaultOfService(definition.Kind, definition.Meta) is { } meta)
        {
            return RegistrationFault.Invalid($"Invalid Service Meta: {meta}");
        }

        var service = ServiceDefinitions.ServiceOf(definition) with
        {
            Connect = definition.Connect ?? ServiceConnect.Empty,
        };
        if (ServiceKindRules.FaultsOf(service) is { Count: > 0 } faults)
        {
            return RegistrationFault.Invalid($"Validation failed: {MultiError.Format(faults)}");
        }

        return StoredValues.FaultOf(WireRecords.Encode(new RegisterRequest { Service = service })) is { } unstorable
            ? RegistrationFault.Invalid(unstorable)
            : FaultOfChecks(definition, "Invalid check: ") ?? FaultOfSize(definition);
    }

    /// <summary>Why the checks of a service are not valid; null if they are.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="prefix">The beginning of the error text.</param>
    public static RegistrationFault? FaultOfChecks(ServiceDefinition definition, string prefix)
    {
        foreach (var check in ServiceDefinitions.ChecksOf(definition))
        {
            if (CheckRules.FaultOf(check) is { } fault)
            {
                return RegistrationFault.Invalid(prefix + fault);
            }

            if (check.Status.Length > 0 && !HealthStatus.IsValid(check.Status))
            {
                return RegistrationFault.Invalid("Status for checks must 'passing', 'warning', 'critical'");
            }
        }

        return null;
    }

    /// <summary>Why a standalone check is not valid; null if it is.</summary>
    public static RegistrationFault? FaultOf(CheckDefinition definition)
    {
        if (definition.Type.Name.Length == 0)
        {
            return RegistrationFault.Invalid("Missing check name");
        }

        if (definition.Type.Status.Length > 0 && !HealthStatus.IsValid(definition.Type.Status))
        {
            return RegistrationFault.Invalid("Bad check status");
        }

        if (CheckRules.FaultOf(CheckDefinitions.TypeOf(definition)) is { } fault)
        {
            return RegistrationFault.Invalid($"Invalid check: {fault}");
        }

        return null;
    }

    /// <summary>
    /// Rejects what the leader would reject for its size. Each check repeats the names, tags and token of its service,
    /// and a sidecar takes those of its owner.
    /// </summary>
    private static RegistrationFault? FaultOfSize(ServiceDefinition definition)
    {
        ServiceDefinition[] services = definition.Connect?.SidecarService is { } sidecar
            ? [definition, sidecar]
            : [definition];
        var checks = services.Sum(static it => ServiceDefinitions.ChecksOf(it).Count);
        var bytes = services.Sum(static it =>
            CatalogSizes.BytesPerCheck("", ServiceDefinitions.ServiceOf(it)) + it.Token.Length
        );
        var fault =
            CatalogSizes.FaultOfChecksInRequest(checks * bytes)
            ?? services.Select(FaultOfRecord).FirstOrDefault(static it => it is not null);
        return fault is null ? null : RegistrationFault.Invalid(fault);
    }

    private static string? FaultOfRecord(ServiceDefinition definition)
    {
        var service = ServiceDefinitions.ServiceOf(definition);
        return CatalogSizes.FaultOfNames(service)
            ?? CatalogSizes.FaultOfServices(WireRecords.LengthOf(service))
            ?? NameLength.FaultOf([
                .. ServiceDefinitions.ChecksOf(definition).Select(static it => ("Check ID", it.CheckID)),
            ]);
    }
}
