using System.Net;
using Praetor.Cli.Running;
using Praetor.Model.Acl;

namespace Praetor.Cli.Services;

/// <summary>An instance of a service or a gateway that <see cref="ServiceSetup"/> can set up.</summary>
internal interface INewInstance
{
    string Name { get; }

    /// <summary>The ID of the check that passes when the proxy listens; null for a service without a sidecar.</summary>
    string? ProxyCheckId { get; }

    /// <summary>The addresses that must be free for the proxy.</summary>
    IEnumerable<IPEndPoint> ProxyAddresses { get; }

    /// <summary>The description and the permissions of the instance's ACL token.</summary>
    AclToken TokenFor(string node);

    /// <summary>The JSON of the registration.</summary>
    /// <param name="token">The secret with which the agent syncs the instance; empty without ACLs.</param>
    byte[] Definition(string token);

    /// <summary>Compares an existing instance that has the same ID with this one.</summary>
    Differences CompareWith(RegisteredInstance existing);

    /// <summary>The last lines of the report, which describe the proxy and the next steps.</summary>
    IEnumerable<string> Describe(string unit);
}
