using Praetor.Acl.Authorizer;
using Praetor.Model.Journal;
using Praetor.Server.Journal;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Journal;

public sealed class EventDisclosureTests
{
    [Fact]
    public void Action_that_an_older_version_stored_is_shown_with_its_current_name()
    {
        var disclosure = new EventDisclosure(new(), Authorizer.ManageAll, new(), new StateStore().View());

        var shown = disclosure.Shown(new JournalEvent { Kind = JournalKinds.Node, Action = "ordered" });

        Assert.Equal("requested", shown.Action);
    }
}
