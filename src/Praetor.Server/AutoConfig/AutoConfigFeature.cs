using Praetor.Model.Rpc;
using Praetor.Server.Acl.Login;
using Praetor.Server.Acl.Objects;
using Praetor.Server.CA;

namespace Praetor.Server.AutoConfig;

/// <summary>Adds the methods for <c>auto_encrypt</c> and <c>auto_config</c>.</summary>
internal static class AutoConfigFeature
{
    /// <returns>An error if the settings in <c>auto_config.authorization</c> are invalid.</returns>
    public static RpcError? AddTo(ServerCore core, LeafSigner signer, TokenWriter tokens)
    {
        IntroTokens? introTokens = null;
        RpcError? error = null;
        if (core.Settings.AutoConfig is { } settings)
        {
            var login = new LoginSeams(core.Seams.Web, core.Time, core.Seams.Ids, core.Logger<IntroTokens>());
            _ = IntroTokens.Create(settings, login).TryGet(out introTokens, out error);
        }

        new AutoConfigHandlers(signer, tokens, introTokens, core.Store, core.Settings, core.Seams).AddTo(core.Methods);
        return error;
    }
}
