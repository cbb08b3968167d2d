namespace Praetor.Server.CA;

/// <summary>Adds the <c>ConnectCA.*</c> methods and the leader tasks of the certificate authority (CA).</summary>
internal static class CAFeature
{
    public static CertificateAuthority AddTo(ServerCore core)
    {
        var ca = new CertificateAuthority(core.Store, core.Proposals, core.Primary, core.Settings, core.Seams);
        ca.AddTo(core.Methods, core.Queries);
        ca.AddTo(core.LeaderTasks, core.Jitter);
        return ca;
    }
}
