using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Network;

namespace Praetor.Server.Acl.Login;

/// <summary>The external dependencies of the validators.</summary>
internal sealed record LoginSeams(IWebClient Web, TimeProvider Time, IIdSource Ids, ILogger Logger);
