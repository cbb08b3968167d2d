using Praetor.Server.Acl;
using Praetor.Server.CA;
using Praetor.Server.Machines;
using Praetor.Server.Mesh;

namespace Praetor.Server.Rotation;

/// <summary>Adds the methods that end a rotation of the ACL tokens or of the mesh's root certificate.</summary>
internal static class RotationFeature
{
    public static void AddTo(ServerCore core, CertificateAuthority ca, ProxyReportHandlers proxies)
    {
        new DropRootsHandler(ca.Changes, proxies).AddTo(new CAMethodTable(core.Methods, core.Settings));
        new RevokeOlderHandler(
            core.Store,
            core.Proposals,
            new Revocations(core.Store, core.Proposals, core.Directory, core.Logger<Revocations>()),
            core.Directory,
            core.Settings,
            core.Seams
        ).AddTo(new AclMethodTable(core.Methods, core.Settings));
    }
}
