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
    public static RegistrationFault? Validate(ServiceDefinition definition)
    {
        if (definition.Name.Length == 0)
        {
            return RegistrationFault.Invalid("Missing service name");
        }

        if (definition.Address is "0.0.0.0" or "::" or "[::]")
        {
            return RegistrationFault.Invalid("Invalid service address");
        }

        if (definition.Weights?.ValidateRange() is { } weights)
        {
            return RegistrationFault.Invalid($"Invalid Weights: {weights}");
        }

        if (MetadataRules.ValidateService(definition.Kind, definition.Meta) is { } meta)
        {
            return RegistrationFault.Invalid($"Invalid Service Meta: {meta}");
        }

        if (
            MetadataRules.ValidateService(ServiceKinds.ConnectProxy, definition.Connect?.SidecarService?.Meta) is
            { } sidecarMeta
        )
        {
            return RegistrationFault.Invalid($"Invalid SidecarService: {sidecarMeta}");
        }

        var service = ServiceDefinitions.ToService(definition) with
        {
            Connect = definition.Connect ?? ServiceConnect.Empty,
        };
        if (ServiceKindRules.ListFaults(service) is { Count: > 0 } faults)
        {
            return RegistrationFault.Invalid($"Validation failed: {MultiError.Format(faults)}");
        }

        return StoredValues.Validate(WireRecords.Encode(new RegisterRequest { Service = service })) is { } unstorable
            ? RegistrationFault.Invalid(unstorable)
            : ValidateChecks(definition, "Invalid check: ") ?? ValidateSize(definition);
    }

    /// <summary>Why the checks of a service are not valid; null if they are.</summary>
    /// <param name="definition">The service.</param>
    /// <param name="prefix">The beginning of the error text.</param>
    public static RegistrationFault? ValidateChecks(ServiceDefinition definition, string prefix)
    {
        foreach (var check in ServiceDefinitions.GetChecks(definition))
        {
            if (CheckRules.Validate(check) is { } fault)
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
    public static RegistrationFault? Validate(CheckDefinition definition)
    {
        if (definition.Type.Name.Length == 0)
        {
            return RegistrationFault.Invalid("Missing check name");
        }

        if (definition.Type.Status.Length > 0 && !HealthStatus.IsValid(definition.Type.Status))
        {
            return RegistrationFault.Invalid("Bad check status");
        }

        if (CheckRules.Validate(CheckDefinitions.ToCheckType(definition)) is { } fault)
        {
            return RegistrationFault.Invalid($"Invalid check: {fault}");
        }

        return null;
    }

    /// <summary>
    /// Rejects what the leader would reject for its size. Each check repeats the names, tags and token of its service,
    /// and a sidecar takes those of its owner.
    /// </summary>
    private static RegistrationFault? ValidateSize(ServiceDefinition definition)
    {
        ServiceDefinition[] services = definition.Connect?.SidecarService is { } sidecar
            ? [definition, sidecar]
            : [definition];
        var checks = services.Sum(static it => ServiceDefinitions.GetChecks(it).Count);
        var bytes = services.Sum(static it =>
            CatalogSizes.BytesPerCheck("", ServiceDefinitions.ToService(it)) + it.Token.Length
        );
        var fault =
            CatalogSizes.ValidateChecksInRequest(checks * bytes)
            ?? services.Select(ValidateRecord).FirstOrDefault(static it => it is not null);
        return fault is null ? null : RegistrationFault.Invalid(fault);
    }

    private static string? ValidateRecord(ServiceDefinition definition)
    {
        var service = ServiceDefinitions.ToService(definition);
        return CatalogSizes.ValidateNames(service)
            ?? CatalogSizes.ValidateServices(WireRecords.GetLength(service))
            ?? NameLength.Validate([
                .. ServiceDefinitions.GetChecks(definition).Select(static it => ("Check ID", it.CheckID)),
            ]);
    }
}
