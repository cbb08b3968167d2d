using Praetor.Acl.Authorizer;
using Praetor.Agent.AntiEntropy;
using Praetor.Agent.Local;
using Praetor.Foundation.Text;
using Praetor.Model.Checks;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>
/// Checks the permissions for a change of the agent's services and checks. A request needs permission for the objects
/// that it names, and for existing objects that it replaces because they have the same ID. Each method returns the
/// error, or null if the change is allowed. Pure.
/// </summary>
public readonly struct RegistrationPermissions(Authorizer permissions, LocalView view, string node)
{
    /// <summary>
    /// Whether the client needs <c>node:write</c> to make the agent open a connection or run a program. A probe reaches
    /// whatever trusts the agent's host, such as loopback ports and a cloud's metadata service.
    /// </summary>
    public bool ProbesNeedNodeWrite { get; init; }

    /// <summary>
    /// Checks a service, its checks, and the probes of its sidecar. The sidecar can have its own token, so
    /// <see cref="RegisterSidecar"/> checks the rest of the sidecar.
    /// </summary>
    public RegistrationFault? Register(ServiceDefinition definition)
    {
        if (ServiceRules.Validate(definition) is { } invalid)
        {
            return invalid;
        }

        // This is not in ServiceRules, because a service that the agent has saved with such a mode must still load.
        if (
            (ProxyModes.Validate(definition.Proxy) ?? ProxyModes.Validate(definition.Connect?.SidecarService?.Proxy)) is
            { } mode
        )
        {
            return RegistrationFault.Invalid($"Invalid Proxy: {mode}");
        }

        var hasProbe =
            HasProbe(definition)
            || (definition.Connect?.SidecarService is { } sidecar && HasProbe(Completed(definition, sidecar)));
        return Denied(Authorize(definition) ?? (hasProbe ? AuthorizeProbes() : null));
    }

    public RpcError? RegisterSidecar(ServiceDefinition owner, ServiceDefinition sidecar) =>
        permissions.AllowsEverything ? null : Authorize(Completed(owner, sidecar));

    public RegistrationFault? Register(CheckDefinition definition)
    {
        if (ServiceRules.Validate(definition) is { } invalid)
        {
            return invalid;
        }

        if (ValidateOwner(definition) is { } fault)
        {
            return fault;
        }

        return Denied(
            AuthorizeReplacingCheck(CheckDefinitions.GetId(definition))
                ?? (IsProbe(definition.Type) ? AuthorizeProbes() : null)
        );
    }

    public RegistrationFault? ChangeService(string id) =>
        view.Service(id) is { } entry
            ? Denied(permissions.RequireServiceWrite(entry.Service.Service))
            : RegistrationFault.UnknownService(id);

    public RegistrationFault? ChangeCheck(string id) =>
        view.Check(id) is { } entry
            ? Denied(permissions.RequireWrite(entry.Check))
            : RegistrationFault.UnknownCheck(id);

    /// <summary>Uses a dummy port, which is enough to give the sidecar's default checks their IDs and types.</summary>
    private static ServiceDefinition Completed(ServiceDefinition owner, ServiceDefinition sidecar) =>
        Sidecars.BuildDefinition(owner, sidecar, port: 1);

    private static bool HasProbe(ServiceDefinition definition) => ServiceDefinitions.GetChecks(definition).Any(IsProbe);

    private static bool IsProbe(CheckType type) => CheckKinds.Get(type) is not (CheckKind.Ttl or CheckKind.Alias);

    private RpcError? AuthorizeProbes()
    {
        if (!ProbesNeedNodeWrite || permissions.RequireNodeWrite(node) is not { } denial)
        {
            return null;
        }

        return denial with
        {
            Text =
                $"{denial.Text.TrimEnd('.')}. The request comes from another host, and would make the agent open "
                + "connections or run a program for a health check (see machines.restrict_remote_checks). Register "
                + "through the agent's loopback address or Unix socket, or use only TTL checks.",
        };
    }

    /// <summary>A check needs write permission on its service, or on the node if it has no service.</summary>
    private RegistrationFault? ValidateOwner(CheckDefinition definition)
    {
        if (definition.ServiceID.Length == 0)
        {
            return Denied(permissions.RequireNodeWrite(node));
        }

        if (view.Service(definition.ServiceID) is null)
        {
            return RegistrationFault.NoServiceForCheck(definition.ServiceID);
        }

        return ChangeService(definition.ServiceID);
    }

    private RpcError? Authorize(ServiceDefinition definition)
    {
        var service = ServiceDefinitions.ToService(definition);
        if (permissions.RequireWrite(service) is { } serviceDenial)
        {
            return serviceDenial;
        }

        if (permissions.RequireForCode(ProxyCode.In(service.Proxy)) is { } codeDenial)
        {
            return codeDenial;
        }

        if (AuthorizeReplacingService(service.ID) is { } replacementDenial)
        {
            return replacementDenial;
        }

        var types = ServiceDefinitions.GetChecks(definition);
        for (var i = 0; i < types.Count; i++)
        {
            var check = CheckDefinitions.ToCheck(types[i], node, service, types.Count == 1 ? 0 : i + 1);
            if (AuthorizeReplacingCheck(check.CheckID) is { } checkDenial)
            {
                return checkDenial;
            }
        }

        return null;
    }

    /// <summary>
    /// The catalog ignores the case of IDs, and also has entries that the leader maintains. Without this check, a
    /// client could register and deregister a colliding ID, and the agent would remove the other entry with the agent
    /// token.
    /// </summary>
    private RpcError? AuthorizeReplacingService(string id)
    {
        var denial = NameCase.Same(id, CatalogComparison.ServerServiceId)
            ? permissions.RequireServiceWrite(CatalogComparison.ServerServiceId)
            : null;
        foreach (var replaced in view.ServicesIgnoringCase(id))
        {
            denial ??= permissions.RequireServiceWrite(replaced.Service.Service);
        }

        return denial;
    }

    private RpcError? AuthorizeReplacingCheck(string id)
    {
        var denial =
            NameCase.Same(id, CatalogComparison.SerfHealth) || NameCase.Same(id, Maintenance.NodeCheckId)
                ? permissions.RequireNodeWrite(node)
                : null;
        foreach (var replaced in view.ChecksIgnoringCase(id))
        {
            denial ??= permissions.RequireWrite(replaced.Check);
        }

        return denial;
    }

    private static RegistrationFault? Denied(RpcError? denial) =>
        denial is null ? null : new(RegistrationFaultKind.Denied, denial.Text);
}
