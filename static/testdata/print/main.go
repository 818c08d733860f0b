// Command print answers each file name on its input with the length and the URL of that file.
package main

import (
	"bufio"
	"fmt"
	"os"

	"raftplayground/static"
)

func main() {
	for names := bufio.NewScanner(os.Stdin); names.Scan(); {
		fmt.Println(len(static.Text(names.Text())), static.URL(names.Text()))
	}
}
