package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"reflect"

	bexpr "github.com/hashicorp/go-bexpr"
)

// The records that Consul's endpoints filter, with the fields that its documentation lets filters select.

type filteredNode struct {
	ID, Node, Address, Datacenter, Partition, PeerName string
	TaggedAddresses, Meta                              map[string]string
}

type filteredAddress struct {
	Address string
	Port    int
}

type filteredWeights struct{ Passing, Warning int }

type filteredGateway struct{ Mode string }

type filteredUpstream struct {
	DestinationType, DestinationNamespace, DestinationPartition, DestinationPeer, DestinationName string
	Datacenter, LocalBindAddress, LocalBindSocketPath, LocalBindSocketMode                        string
	LocalBindPort                                                                                 int
	MeshGateway                                                                                   filteredGateway
}

type filteredProxy struct {
	DestinationServiceName, DestinationServiceID, LocalServiceAddress, LocalServiceSocketPath, Mode string
	LocalServicePort                                                                                int
	Upstreams                                                                                       []filteredUpstream
	MeshGateway                                                                                     filteredGateway
	Expose                                                                                          struct {
		Checks bool
		Paths  []struct {
			ListenerPort, LocalPathPort int
			Path, Protocol              string
		}
	}
	TransparentProxy struct {
		OutboundListenerPort int
		DialedDirectly       bool
	}
}

type filteredService struct {
	Kind, ID, Service, Address, SocketPath, PeerName string
	Tags                                             []string
	TaggedAddresses                                  map[string]filteredAddress
	Meta                                             map[string]string
	Port                                             int
	Weights                                          filteredWeights
	EnableTagOverride                                bool
	Proxy                                            filteredProxy
	Connect                                          struct{ Native bool }
}

type filteredCheck struct {
	Node, CheckID, Name, Status, Notes, Output, ServiceID, ServiceName, Type, Interval, Timeout, PeerName string
	ServiceTags                                                                                           []string
	ExposedPort                                                                                           int
}

type filteredInstance struct {
	Node    filteredNode
	Service filteredService
	Checks  []filteredCheck
}

// The names of the record types in files, each with a slice of the type.
func filteredTypes() map[string]interface{} {
	return map[string]interface{}{
		"node":     []filteredNode{},
		"service":  []filteredService{},
		"check":    []filteredCheck{},
		"instance": []filteredInstance{},
	}
}

type filterCase struct {
	Type    string `json:"type"`
	Filter  string `json:"filter"`
	Matches []int  `json:"matches,omitempty"`
	Error   string `json:"error,omitempty"`
}

func runFilter(arguments []string) int {
	if len(arguments) != 1 {
		return fail(exitUsage, "usage: peer filter RECORDS.json <CASES.jsonl")
	}
	records, err := readFiltered(arguments[0])
	if err != nil {
		return fail(exitUsage, "%v", err)
	}
	output := json.NewEncoder(os.Stdout)
	output.SetEscapeHTML(false)
	cases := json.NewDecoder(bufio.NewReader(os.Stdin))
	for cases.More() {
		var one filterCase
		if err := cases.Decode(&one); err != nil {
			return fail(exitUsage, "%v", err)
		}
		one.Matches, one.Error = matching(one.Filter, records[one.Type])
		if err := output.Encode(one); err != nil {
			return fail(exitUsage, "%v", err)
		}
	}
	return exitOK
}

func readFiltered(path string) (map[string]reflect.Value, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var lists map[string]json.RawMessage
	if err := json.Unmarshal(text, &lists); err != nil {
		return nil, err
	}
	records := map[string]reflect.Value{}
	for name, empty := range filteredTypes() {
		list := reflect.New(reflect.TypeOf(empty))
		if err := json.Unmarshal(lists[name], list.Interface()); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		records[name] = list.Elem()
	}
	return records, nil
}

// The indexes of the records that the filter matches, or why it is rejected.
func matching(filter string, records reflect.Value) ([]int, string) {
	created, err := bexpr.CreateFilter(filter, nil, records.Interface())
	if err != nil {
		return nil, err.Error()
	}
	var matches []int
	for index := 0; index < records.Len(); index++ {
		left, err := created.Execute(records.Slice(index, index+1).Interface())
		if err != nil {
			return nil, err.Error()
		}
		if reflect.ValueOf(left).Len() == 1 {
			matches = append(matches, index)
		}
	}
	return matches, ""
}
